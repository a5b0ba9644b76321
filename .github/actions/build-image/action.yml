name: build-image
description: Builds an image with rootless Podman, pushes it, and gives its reference with the digest.

inputs:
  repository:
    description: Where it is pushed, such as ghcr.io/example/shop.
    required: true
  tag:
    description: Its tag.
    default: ${{ github.sha }}
  context:
    description: The folder with the Containerfile or Dockerfile.
    default: .
  platforms:
    description: Separated by commas. RUN needs qemu-user-static for any but the runner's own.
    default: linux/amd64
  username:
    description: Who logs in to the registry.
    default: ${{ github.actor }}
  password:
    description: Their password or token.
    required: true

outputs:
  image:
    description: "repository:tag@sha256:…"
    value: ${{ steps.build.outputs.image }}

runs:
  using: composite
  steps:
    - id: build
      shell: bash
      run: '"$GITHUB_ACTION_PATH/build.sh"'
      env:
        REPOSITORY: ${{ inputs.repository }}
        TAG: ${{ inputs.tag }}
        CONTEXT: ${{ inputs.context }}
        PLATFORMS: ${{ inputs.platforms }}
        REGISTRY_USER: ${{ inputs.username }}
        REGISTRY_PASSWORD: ${{ inputs.password }}
