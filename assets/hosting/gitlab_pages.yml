# Publishes the page on GitLab Pages. Save this as .gitlab-ci.yml. The address is under Deploy, Pages.
# It has not yet been run on GitLab.
pages:
  image:
    name: mambaorg/micromamba:debian12
    docker: { user: root }
  script:
    - ./raftarium web --release public --previous "$CI_PAGES_URL"
  pages: true
  resource_group: pages  # one run at a time, so that --previous finds what the run before has published
  artifacts:
    paths: [public]
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
