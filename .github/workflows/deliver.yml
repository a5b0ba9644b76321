# For an application's repository to call: builds its image, and proposes it to the fleet as a pull request. docs/guide/delivery.md
name: deliver

on:
  workflow_call:
    inputs:
      fleet:
        description: The repository with the stack files and this workflow, such as example/homelab.
        type: string
        required: true
      repository:
        description: Where the image is pushed.
        type: string
        default: ghcr.io/${{ github.repository }}
      context:
        description: The folder with the Containerfile or Dockerfile.
        type: string
        default: .
      platforms:
        description: Separated by commas.
        type: string
        default: linux/amd64,linux/arm64
      username:
        description: Who logs in to the registry.
        type: string
        default: ${{ github.actor }}
    secrets:
      fleet-token:
        description: May write contents and pull requests of the fleet's repository.
        required: true
      password:
        description: For another registry than GitHub's own.
        required: false

permissions: {}

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: read
      packages: write
    outputs:
      image: ${{ steps.build.outputs.image }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          repository: ${{ inputs.fleet }}
          token: ${{ secrets.fleet-token }}
          sparse-checkout: .github/actions
          persist-credentials: false
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          path: application
          persist-credentials: false
      - if: inputs.platforms != 'linux/amd64'
        run: sudo apt-get update -q && sudo apt-get install -qy qemu-user-static
      - id: build
        uses: ./.github/actions/build-image # zizmor: ignore[self-repository] actionlint does not know $/ yet
        with:
          repository: ${{ inputs.repository }}
          context: application/${{ inputs.context }}
          platforms: ${{ inputs.platforms }}
          username: ${{ inputs.username }}
          # GitHub's token goes to no other registry.
          password: ${{ secrets.password || startsWith(inputs.repository, 'ghcr.io/') && github.token || '' }}

  propose:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    env:
      IMAGE: ${{ needs.build.outputs.image }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          repository: ${{ inputs.fleet }}
          token: ${{ secrets.fleet-token }}
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 22
      - run: npm ci --no-audit --no-fund
      - run: npx isthmus image "$IMAGE"
      - run: tools/ci/propose-image.sh "$IMAGE"
        env:
          GH_TOKEN: ${{ secrets.fleet-token }}
