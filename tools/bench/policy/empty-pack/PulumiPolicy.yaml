description: One policy that does nothing, to measure what any pack costs.
runtime:
  name: nodejs
  options:
    typescript: false
main: index.cjs
