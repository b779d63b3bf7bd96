# The programs that build the manual's site.
name: site
channels: [conda-forge]
dependencies:
  - mkdocs=1.6.1
  - mkdocs-material=9.7.6
