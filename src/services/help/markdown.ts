// The manual's Markdown as HTML. Raw HTML in it stays text.
import {posix} from 'node:path'
import MarkdownIt, {type Token} from 'markdown-it'
import {createObjectCache} from '#lib'
import {headingToAnchor, type ManualPage, manualFileUrl} from './manual.ts'

export const helpImageSize = {width: 880, height: 500}

const parser = new MarkdownIt({html: false})

function resolveManualLink({file}: ManualPage, link: string): string | null {
  if (link.startsWith('https://')) return link
  const [target, anchor] = link.split('#')
  const path = manualFileUrl(target ? posix.join(posix.dirname(file), target) : file)
  return path && anchor ? `${path}#${anchor}` : path
}

function adaptInline(page: ManualPage, tokens: Token[]): void {
  let isServed = true
  for (const token of tokens) {
    if (token.type === 'image') {
      token.attrSet('src', resolveManualLink(page, String(token.attrGet('src'))) ?? '')
      for (const [name, value] of Object.entries({...helpImageSize, loading: 'lazy'}))
        token.attrSet(name, String(value))
    }
    if (token.type === 'link_open') {
      const path = resolveManualLink(page, String(token.attrGet('href')))
      isServed = path !== null
      token.attrSet('href', path ?? '')
    }
    // A link to a file that is not served, such as source code, is shown as plain text.
    if (token.tag === 'a') token.hidden = !isServed
  }
}

const isRepeated = ({sections}: ManualPage, heading: string): boolean =>
  sections.filter(({markdown}) => markdown.includes(`# ${heading}\n`)).length > 1

function render(page: ManualPage, markdown: string): string {
  const tokens = parser.parse(markdown, {})
  for (const [at, token] of tokens.entries()) {
    // Drop the style attribute that aligns table cells, because the content security policy forbids it.
    if (token.tag === 'td' || token.tag === 'th') token.attrs = token.type === 'th_open' ? [['scope', 'col']] : null
    const heading = token.type === 'heading_open' && tokens[at + 1]?.content
    if (heading && !isRepeated(page, heading)) token.attrSet('id', headingToAnchor(heading))
    // Make tables focusable, so that a wide table can be scrolled with the keyboard.
    if (token.type === 'table_open') token.attrSet('tabindex', '0')
    adaptInline(page, token.children ?? [])
  }
  return parser.renderer.render(tokens, parser.options, {})
}

const cachedHtml = createObjectCache<ManualPage, string>(100)

export const renderManualHtml = (page: ManualPage, markdown: string): string =>
  cachedHtml(page, markdown, () => render(page, markdown))
