# Makes a draft of a release from a tag such as v0.7.0, if all tiers pass. A maintainer publishes the draft.
name: Release
on:
  push:
    tags: ['v[0-9]*']
permissions:
  contents: read
jobs:
  ci:
    uses: ./.github/workflows/debian.yml
  full:
    uses: ./.github/workflows/full.yml
  archives:
    uses: ./.github/workflows/archives.yml
    with:
      tag: ${{ github.ref_name }}
  draft:
    needs: [ci, full, archives]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
          path: release
      - env:
          GH_TOKEN: ${{ github.token }}
        run: >-
          gh release create "$GITHUB_REF_NAME" release/* --repo "$GITHUB_REPOSITORY" --draft --verify-tag
          --notes "See the [changelog]($GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/CHANGELOG.md)."
