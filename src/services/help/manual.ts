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

/**
 * A section of a manual page. `pages` lists the paths whose help button opens the section, `roles` the roles it is
 * limited to, and `keywords` extra search terms.
 */
export type ManualSection = {
  id: string
  title: string
  markdown: string
  pages: string[]
  roles: string[]
  keywords: string[]
}

/**
 * A parsed page of the manual. `file` is relative to `docs/`, and `roles` lists the roles that the page is written for.
 */
export type ManualPage = {
  file: string
  lang: Lang
  title: string
  lead: string
  roles: string[]
  sections: ManualSection[]
}

/**
 * The folders of the English pages; the few Thai pages are directly under `th/`. A page's URL does not include its
 * folder.
 */
const folders = ['reference/', 'operating/', 'developing/']

/** The allowlist of manual files that may be served. A name from a request is only ever looked up in this set. */
export const manualFiles = once(() => {
  const files = globSync(['{,th/}{*.md,help/*.md,help/images/*.webp}', `{${folders}}*.md`], {cwd: docsFolder})
  return new Set(files.map((file) => file.replaceAll('\\', '/')))
})

/** Converts a heading to an anchor as GitHub does, so that the same links work there. */
export const headingToAnchor = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N} _-]/gu, '')
    .replaceAll(' ', '-')

/**
 * Matches lines that are not displayed: HTML comments, and the link to the page's translation, which the top bar's
 * language switch replaces.
 */
const hiddenLine = /^<!--|^\[(English|ภาษาไทย)\]\(\S+\)$/

function parseSection(text: string): ManualSection {
  const [heading = '', ...lines] = text.split('\n')
  const title = heading.replace(/^#+ |`/g, '')
  const shown = lines.filter((line) => !hiddenLine.test(line))
  const list = (name: string) => new RegExp(`<!-- ${name}: (.+) -->`).exec(text)?.[1]?.split(' ') ?? []
  return {
    id: headingToAnchor(title),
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

/** Loads a manual page such as `help/hr` or `install`, falling back to the other language if it has no translation. */
export function loadManualPage(name: string, lang: Lang): ManualPage | null {
  const file = [`${lang}/`, '', ...folders, 'th/']
    .map((folder) => `${folder}${name}.md`)
    .find((each) => manualFiles().has(each))
  return file ? cachedPages.getOrInsertComputed(file, parsePage) : null
}

/** Returns the URL of a page or image of the user manual, or null if the file is not part of the manual. */
export function manualFileUrl(file: string): string | null {
  if (!manualFiles().has(file)) return null
  const name = file.replace(/^.*\/|\.md$/g, '')
  if (name.endsWith('.webp')) return `/help/images/${file.startsWith('th/') ? 'th' : 'en'}/${name}`
  return file.includes('help/') ? `/help/${name}` : `/help/reference/${name}`
}

export const manualSectionPath = ({file}: ManualPage, {id}: ManualSection): string => `${manualFileUrl(file)}#${id}`
