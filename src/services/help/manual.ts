// Reads the Markdown files of the manual. docs/developing/writing-help.md describes their form.
import {globSync} from 'node:fs'
import {join} from 'node:path'
import {once, readText} from '#lib'
import type {Lang} from '#thai'

export const docsFolder = join(import.meta.dirname, '..', '..', '..', 'docs')

export const guideNames = [
  'basics',
  'auditor',
  'hr',
  'committee',
  'governor',
  'agency',
  'official',
  'centre',
  'duties',
  'administrator',
]

/** `pages`: the paths whose '?' opens it. `roles`: who alone does it. `keywords`: other words for it. */
export type Section = {
  id: string
  title: string
  markdown: string
  pages: string[]
  roles: string[]
  keywords: string[]
}

/** `file` is below `docs/`. `roles`: for whom it is written. */
export type ManualPage = {file: string; lang: Lang; title: string; lead: string; roles: string[]; sections: Section[]}

/** Those of the English pages; the few Thai ones lie together. A page's address does not name its folder. */
const folders = ['reference/', 'operating/', 'developing/']

/** All that may be served. A name from a request is only ever looked up here. */
export const manualFiles = once(() => {
  const files = globSync(['{,th/}{*.md,help/*.md,help/images/*.webp}', `{${folders}}*.md`], {cwd: docsFolder})
  return new Set(files.map((file) => file.replaceAll('\\', '/')))
})

/** As GitHub makes it, so that the same links work there. */
export const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N} _-]/gu, '')
    .replaceAll(' ', '-')

/** A comment, or the link to a page's twin: in the program the top bar switches the language. */
const hiddenLine = /^<!--|^\[(English|ภาษาไทย)\]\(\S+\)$/

function parseSection(text: string): Section {
  const [heading = '', ...lines] = text.split('\n')
  const title = heading.replace(/^#+ |`/g, '')
  const shown = lines.filter((line) => !hiddenLine.test(line))
  const list = (name: string) => new RegExp(`<!-- ${name}: (.+) -->`).exec(text)?.[1]?.split(' ') ?? []
  return {
    id: anchorOf(title),
    title,
    markdown: shown.join('\n').trim(),
    pages: list('pages'),
    roles: list('roles'),
    keywords: list('keywords'),
  }
}

function parsePage(file: string): ManualPage {
  const [top = '', ...rest] = readText(join(docsFolder, file)).split(/^(?=## )/m)
  const {title, markdown: lead, roles} = parseSection(top)
  return {file, lang: file.startsWith('th/') ? 'th' : 'en', title, lead, roles, sections: rest.map(parseSection)}
}

const cachedPages = new Map<string, ManualPage>()

/** A page such as `help/hr` or `install`, in the other language where it has no twin. */
export function manualPage(name: string, lang: Lang): ManualPage | null {
  const file = [`${lang}/`, '', ...folders, 'th/']
    .map((folder) => `${folder}${name}.md`)
    .find((each) => manualFiles().has(each))
  return file ? cachedPages.getOrInsertComputed(file, parsePage) : null
}

/** The path at which a file is served; null if it is not. */
export function pathOfFile(file: string): string | null {
  if (!manualFiles().has(file)) return null
  const name = file.replace(/^.*\/|\.md$/g, '')
  if (name.endsWith('.webp')) return `/help/images/${file.startsWith('th/') ? 'th' : 'en'}/${name}`
  return file.includes('help/') ? `/help/${name}` : `/help/reference/${name}`
}

export const sectionPath = ({file}: ManualPage, {id}: Section): string => `${pathOfFile(file)}#${id}`
