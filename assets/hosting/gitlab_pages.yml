# Publishes the page on GitLab Pages. Save this as .gitlab-ci.yml. The address is under Deploy, Pages.
pages:
  image: debian:12
  script:
    - ./raftarium web --release --build-only
    - cp -r build/wasm/page public
  artifacts:
    paths: [public]
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
