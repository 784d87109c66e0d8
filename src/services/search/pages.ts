// Finds pages by name, among those that the reader's navigation offers, and tasks of the help.
import {type Caller, type Deps, langs, type Translate, translator} from '#core'
import {tasksWith} from '#services/help'
import {type Lang, searchText} from '#thai'
import {entriesFor} from '#web'
import type {Reading} from './query.ts'

export type PageHit = {href: string; title: string; under: string}

function pagesOf(deps: Deps, caller: Caller) {
  const hasMail = deps.config.mail !== null || deps.config.demo
  const own = [
    {label: 'layout.account', href: '/account'},
    ...(hasMail ? [{label: 'layout.ownMail', href: '/account/mail'}] : []),
    {label: 'job.list', href: '/jobs'},
    {label: 'help.title', href: '/help'},
  ]
  return [
    ...entriesFor(deps, caller).map(({label, href, group}) => ({label, href, under: `layout.group.${group}`})),
    ...own.map((page) => ({...page, under: 'search.ownPages'})),
  ]
}

const mostHelp = 5

export const helpAbout = ({actor}: Caller, readings: readonly Reading[], lang: Lang) =>
  tasksWith(
    readings.map(({words}) => words),
    actor,
    lang,
  ).slice(0, mostHelp)

/** Pages with all words in their Thai or English name. A shorter name is nearer to what was typed, and comes first. */
export function pagesNamed(deps: Deps, caller: Caller, readings: readonly Reading[], t: Translate): PageHit[] {
  const matches = (name: string) => readings.some(({words}) => words.every((word) => name.includes(word)))
  return pagesOf(deps, caller)
    .filter(({label}) => langs.some((lang) => matches(searchText(translator(lang)(label)))))
    .map(({label, href, under}) => ({href, title: t(label), under: t(under)}))
    .sort((a, b) => a.title.length - b.title.length)
}
