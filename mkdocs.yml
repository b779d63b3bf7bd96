# The manual as a searchable site. CONTRIBUTING.md explains how to build it.
site_name: Baton
site_dir: target/site
use_directory_urls: false
hooks: [.github/site/hooks.py]

strict: true
validation:
  links: {anchors: warn, absolute_links: warn, unrecognized_links: warn}

theme:
  name: material
  font: false
  features: [content.code.copy, navigation.footer, search.highlight]
  palette:
    - {media: "(prefers-color-scheme: light)", scheme: default, toggle: {icon: material/weather-night, name: Dark theme}}
    - {media: "(prefers-color-scheme: dark)", scheme: slate, toggle: {icon: material/weather-sunny, name: Light theme}}

extra_css: [site.css]

plugins:
  # Splitting at "@" lets a search for RunOnce find the annotation.
  - search: {separator: '[\s\-@]+'}

markdown_extensions:
  - pymdownx.superfences:
      custom_fences:
        - name: mermaid
          class: mermaid
          format: !!python/name:pymdownx.superfences.fence_code_format
  - toc: {permalink: true}
