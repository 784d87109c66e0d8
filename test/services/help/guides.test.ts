// Checks that everything the user guides mention exists in Mukda, in both languages. The conventions are in
// docs/developing/writing-help.md.
import {existsSync, globSync, statSync} from 'node:fs'
import {basename, posix} from 'node:path'
import test from 'ava'
import {commands} from '#app/cli/commands.ts'
import {modules} from '#app/modules.ts'
import {langs, roles} from '#core'
import {readMessageAreas} from '#core/i18n/translator.ts'
import {once, readText} from '#lib'
import {listHelpGuides} from '#services/help/find-tasks.ts'
import {guideNames, loadManualPage, type ManualPage} from '#services/help/manual.ts'
import {nightlyJobKinds} from '#services/jobs/job.ts'
import {settingKeys} from '#services/settings/setting.ts'
import type {Lang} from '#thai'
import {accessByRoute} from '../../support/permissions/addresses.ts'

const all = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, found = '']) => found)
const textOf = ({file}: ManualPage) => readText(`docs/${file}`)
const picturesIn = (text: string) => all(text, /!\[[^\]]+\]\(images\/([\w-]+)\.webp\)/g)

const textsOf = (node: unknown): string[] =>
  typeof node === 'string' ? [node] : Object.values(node as object).flatMap(textsOf)
const labelsIn = (lang: Lang) =>
  once(() => new Set(textsOf(readMessageAreas(lang)).map((text) => text.replace(/\{\{.*?\}\}/g, '…'))))
const labels = {th: labelsIn('th'), en: labelsIn('en')}

const routes = Object.keys(accessByRoute).flatMap((address) =>
  address.startsWith('GET ') ? [address.slice(4).split('/')] : [],
)

/**
 * Whether a path segment matches a route's segment. A literal word matches a parameter such as `:tab`, but not an id
 * parameter.
 */
const fits = (segment: string, ofRoute = '') =>
  segment === ofRoute || (ofRoute.startsWith(':') && (segment === ':id' || !/id$/i.test(ofRoute)))
const routesUnder = (path: string) => routes.filter((route) => path.split('/').every((it, at) => fits(it, route[at])))
const isAddress = (path: string) => routesUnder(path).some(({length}) => length === path.split('/').length)

const sourceOf = (pattern: string) =>
  once(() =>
    globSync(pattern)
      .map((file) => readText(file))
      .join(),
  )
const configSource = sourceOf('{src/core/config/*.ts,bin/*.js}')

function exists(code: string): boolean {
  if (/^\/(?!opt|var|etc|srv|mnt)/.test(code)) return isAddress(code.replace(/[?#].*/, ''))
  if (/^[A-Z][A-Z_]{3,}(=|$)/.test(code)) return new RegExp(`\\b${code.split('=')[0]}\\b`).test(configSource())
  if (/^[a-z]+\.(?!xlsx|csv|db|mukda)[a-zA-Z.-]+$/.test(code))
    return [...settingKeys, ...nightlyJobKinds].some((key) => key === code)
  return true
}

function unknownIn(text: string, lang: Lang): string[] {
  const listed = (name: string) => all(text, new RegExp(`<!-- ${name}: (.+) -->`, 'g')).flatMap((it) => it.split(' '))
  return [
    ...all(text, /\*\*([^*]+)\*\*/g).filter((label) => !labels[lang]().has(label.replace(/\s*\n[>\s]*/g, ' '))),
    ...all(text, /`([^`\n]+)`/g).filter((code) => !exists(code)),
    ...all(text, /(?:npx mukda|mukda --) ([a-z].*)/g).filter(
      (line) => !Object.keys(commands).some((name) => line.startsWith(name)),
    ),
    ...listed('pages').filter((path) => routesUnder(path).length === 0),
    ...listed('roles').filter((name) => !roles.some((role) => role === name)),
    ...listed('rules').filter((id) => !existsSync(`rules/${id}.json`)),
  ]
}

test('the guide checker reports a button, URL, setting, command, role or rule that does not exist', (t) => {
  const text = `**Save** **Safe it** \`/meetings/:id\` \`/meetings/none\` \`office.typeface\` \`office.font\` \`PORT\` \`PORTS\`
    npx mukda doctor\nnpx mukda nurse\n<!-- pages: /audit /audition -->\n<!-- roles: auditor king -->\n<!-- rules: a/b -->`
  const unknown = ['Safe it', '/meetings/none', 'office.font', 'PORTS', 'nurse', '/audition', 'king', 'a/b']
  t.deepEqual(unknownIn(text, 'en'), unknown)
})

const notes = {en: ['> *Law:*', '> *Made a mistake?*'], th: ['> *ข้อกฎหมาย:*', '> *หากทำผิด:*']}

for (const name of guideNames) {
  test(`the guide '${name}' mentions only labels, URLs, settings, commands, roles and rules that exist`, (t) => {
    t.deepEqual(
      langs.flatMap((lang) => unknownIn(textOf(loadManualPage(`help/${name}`, lang)!), lang)),
      [],
    )
  })

  test(`the Thai guide '${name}' links to no English page`, (t) => {
    const links = all(readText(`docs/th/help/${name}.md`), /\]\(([^)#]+\.md)/g)
    t.deepEqual(
      links.filter((link) => !posix.join('th/help', link).startsWith('th/')),
      [],
    )
  })

  test(`the guide '${name}' has the same tasks in both languages, each with steps and a scripted screenshot`, async (t) => {
    const [thai, english] = langs.map((lang) => {
      const guide = loadManualPage(`help/${name}`, lang)!
      t.is(guide.lang, lang)
      const tasks = guide.sections.map(({pages, markdown}) => ({
        pages,
        steps: all(markdown, /^(\d+)\. /gm).length,
        pictures: picturesIn(markdown),
        notes: notes[lang].map((note) => markdown.includes(note)),
      }))
      return {roles: guide.roles, tasks}
    })
    t.deepEqual(thai, english)
    t.deepEqual(
      thai?.tasks.filter(({steps, pictures}) => steps === 0 || pictures.length === 0),
      [],
    )
    const {pictures} = await import(`../../tools/pictures/of/${name}.ts`)
    const scripted = Object.keys(pictures)
      .map((key) => `${name}-${key}`)
      .sort()
    t.deepEqual([...new Set(thai?.tasks.flatMap(({pictures}) => pictures))].sort(), scripted)
    for (const folder of ['docs', 'docs/th']) {
      const files = globSync(`${folder}/help/images/${name}-*`)
      t.deepEqual(files.map((file) => basename(file, '.webp')).sort(), scripted)
      t.deepEqual(
        files.filter((file) => statSync(file).size > 45_000),
        [],
      )
    }
  })
}

test('the user guides have instructions for every menu entry and a guide for every role, and their section titles are unique', (t) => {
  for (const guides of langs.map(listHelpGuides)) {
    const tasks = guides.flatMap(({sections}) => sections)
    const entries = modules.flatMap(({nav = []}) => nav.map(({href}) => href))
    t.deepEqual(
      entries.filter((href) => !tasks.some(({pages}) => pages.includes(href))),
      [],
    )
    t.deepEqual(
      roles.filter((role) => !guides.some((guide) => guide.roles.includes(role))),
      [],
    )
    t.deepEqual(
      tasks.map(({id}) => id).filter((id, at, ids) => ids.indexOf(id) < at),
      [],
    )
  }
})
