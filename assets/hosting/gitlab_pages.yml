# Publishes the page on GitLab Pages. Save this as .gitlab-ci.yml. The address is under Deploy, Pages.
pages:
  image: debian:12
  script:
    - ./raftarium web --release public
  artifacts:
    paths: [public]
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
