/** What a person should know of a program that gets no more fixes. */
export interface GivenUp {
  /** The day, as 2026-02-11. */
  readonly since: string;
  /** What follows from it, as a sentence. */
  readonly means: string;
  /** What else would do, as a sentence. */
  readonly instead: string;
  readonly see: string;
}
