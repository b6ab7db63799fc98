# Tests the project, builds its packages, and publishes the page with the manual on GitHub Pages.
# Under Settings, Pages, choose the source "GitHub Actions". The packages are an artifact of each run. On a tag, they
# are attached to the release of that tag.
#
# These workflows have not yet been run on GitHub. tests/web/workflow_test.mjs checks them with actionlint.
name: Publish
on:
  push:
    branches: [main]
    tags: ['**']
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
# One run at a time, so that --previous finds what the run before has published.
concurrency: publish-${{ github.ref }}
# In a container, the checkout belongs to another user, and git would refuse to read it.
env:
  GIT_CONFIG_COUNT: 1
  GIT_CONFIG_KEY_0: safe.directory
  GIT_CONFIG_VALUE_0: '*'

jobs:
  test:
    uses: ./.github/workflows/test.yml

  packages:
    runs-on: ubuntu-latest
    container: buildpack-deps:bookworm-scm
    steps:
      - uses: actions/checkout@v7
        with: { persist-credentials: false }
      - uses: mamba-org/setup-micromamba@v3
        with: { micromamba-version: 2.9.0-0, init-shell: none }
      - run: ./raftarium package
      - run: ./raftarium package --windows
      - run: ./raftarium package --npm
      - run: ./raftarium web --single build/packages/raftarium.html
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: |
            build/packages/*.deb
            build/packages/*.zip
            build/packages/*.tgz
            build/packages/*.html
          if-no-files-found: error

  release:
    if: github.ref_type == 'tag'
    needs: [test, packages]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v8
        with: { name: packages, path: packages }
      # The release exists already if it was made on GitHub's site, or if this job runs again.
      - run: |
          if gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1; then
            gh release upload "$GITHUB_REF_NAME" packages/* --clobber
          else
            gh release create "$GITHUB_REF_NAME" packages/* --verify-tag --generate-notes
          fi

  page:
    if: github.ref == 'refs/heads/main'
    runs-on: ubuntu-latest
    container: buildpack-deps:bookworm-scm
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v7
        with: { persist-credentials: false }
      - uses: mamba-org/setup-micromamba@v3
        with: { micromamba-version: 2.9.0-0, init-shell: none }
      - id: pages
        uses: actions/configure-pages@v6
      - run: ./raftarium web --release site --previous "$PAGE_URL"
        env:
          PAGE_URL: ${{ steps.pages.outputs.base_url }}
      - uses: actions/upload-pages-artifact@v5
        with: { path: site }

  deploy:
    needs: [test, page]
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
