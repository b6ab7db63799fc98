# The manual as a site. ../manual.mjs runs MkDocs with this file; hooks.py supplies the pages and the navigation.
site_name: Raftarium manual
docs_dir: ../../assets/docs
site_dir: ../../build/manual
use_directory_urls: false  # so that it also opens from a folder, without a server
strict: true
# The stock themes use inline scripts and styles, which the published page's Content-Security-Policy forbids.
theme:
  name: null
  custom_dir: theme
plugins:
  - search
hooks:
  - hooks.py
