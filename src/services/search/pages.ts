// Searches the pages and forms that the user may open, and the help tasks.
import {
  type Ability,
  type Actor,
  type Caller,
  type Deps,
  langs,
  listEnabledModules,
  type Translate,
  translator,
} from '#core'
import {createObjectCache} from '#lib'
import {searchHelpTaskPaths, searchHelpTasks} from '#services/help'
import {buildNormalisedSearchText, type Lang, splitWords} from '#thai'
import {findNavEntry, listNavEntries} from '#web'
import type {QueryVariant} from './query.ts'

/** A page or form that the search offers although it has no entry in the navigation. */
export type SearchablePage = {
  /** The message key of the page's name. */
  label: string
  /** `:own` stands for the id of the reader's personnel file. A reader without a file is not offered such a page. */
  href: string
  /** Extra search terms for the page, in both languages. */
  keywords?: string
  /** Ranks the page after the others that match as well. */
  isSecondary?: boolean
  shows(ability: Ability, actor: Actor): boolean
}

declare module '#core' {
  interface Module {
    searchPages?(deps: Deps, caller: Caller): Promise<SearchablePage[]>
  }
}

export type PageHit = {href: string; title: string; under: string}

/**
 * A page that the user may open. `under` is the message key of its subtitle. `names` holds the label's search keys in
 * both languages, and `text` adds the keywords.
 */
type OpenPage = {label: string; href: string; under: string; names: string[]; text: string; isSecondary?: boolean}

/** Builds a search key without dots, because people type abbreviations with or without them. */
const toDotlessKey = (text: string): string => buildNormalisedSearchText(text).replaceAll('.', '')

async function readOpenPages(deps: Deps, caller: Caller): Promise<OpenPage[]> {
  const {ability, actor} = caller
  const hasMail = deps.config.mail !== null || deps.config.demo
  const own = [
    {label: 'layout.account', href: '/account'},
    ...(hasMail ? [{label: 'layout.ownMail', href: '/account/mail'}] : []),
    {label: 'job.list', href: '/jobs'},
    {label: 'help.title', href: '/help'},
  ]
  const entries = listNavEntries(deps, caller)
  const others = (
    await Promise.all(listEnabledModules(deps, caller).map((module) => module.searchPages?.(deps, caller) ?? []))
  )
    .flat()
    .filter(({href}) => actor.officialId !== null || !href.includes(':own'))
    .filter(({shows}) => shows(ability, actor))
    .map(({label, href, keywords = '', isSecondary = false}) => ({
      label,
      keywords,
      isSecondary,
      href: href.replace(':own', actor.officialId ?? ''),
      under: findNavEntry(href.replace(':own', 'own'), entries)?.label ?? 'search.ownPages',
    }))
  return [
    ...entries.map(({label, href, group}) => ({label, href, keywords: '', under: `layout.group.${group}`})),
    ...own.map((page) => ({...page, keywords: '', under: 'search.ownPages'})),
    ...others,
  ].map(({keywords, ...page}) => {
    const names = langs.map((lang) => toDotlessKey(translator(lang)(page.label)))
    return {...page, names, text: [...names, ...keywords.split(' ').map(toDotlessKey)].join(' ')}
  })
}

const cachedPages = createObjectCache<Ability, Promise<OpenPage[]>>(1)

const maxHelpTasks = 5
const maxPages = 8

export const findHelpHits = ({actor}: Caller, readings: readonly QueryVariant[], lang: Lang) =>
  searchHelpTasks(
    readings.map(({words}) => words),
    actor,
    lang,
  ).slice(0, maxHelpTasks)

const hasAll = (text: string, readings: string[][]): boolean =>
  readings.some((words) => words.length > 0 && words.every((word) => text.includes(word)))

/**
 * Finds pages by their Thai or English name, then by keywords, then by the individual words of a Thai phrase. Shorter
 * names are closer matches and come first. Falls back to the pages of matching help tasks.
 */
export async function findPagesMatchingQuery(
  deps: Deps,
  caller: Caller,
  readings: readonly QueryVariant[],
  t: Translate,
): Promise<PageHit[]> {
  const pages = await cachedPages(caller.ability, '', () => readOpenPages(deps, caller))
  const typed = readings.map(({words}) => words.map(toDotlessKey).filter(Boolean))
  // As a fallback, split the search terms into shorter words. Discard a split that yields a one-letter word, because it
  // would match nearly every page name.
  const split = typed.map((words) => words.flatMap(splitWords)).filter((words) => words.every(({length}) => length > 1))
  const shortestFirst = pages.toSorted((a, b) => t(a.label).length - t(b.label).length)
  const hasName = ({names}: OpenPage) => names.some((name) => hasAll(name, typed))
  const named = [...shortestFirst.filter(hasName), ...shortestFirst.filter(({text}) => hasAll(text, typed))]
  const matching = named.length > 0 ? named : shortestFirst.filter(({text}) => hasAll(text, split))
  const direct = matching.filter(({isSecondary}) => !isSecondary)
  const secondary = matching.filter(({isSecondary}) => isSecondary)
  const ofTasks = direct.length > 0 ? [] : searchHelpTaskPaths(readings.map(({words}) => words))
  const found = [
    ...direct,
    ...secondary.filter(hasName),
    ...ofTasks.flatMap((path) => pages.filter(({href}) => href === path && href !== '/')),
    ...secondary,
  ]
  return [...new Map(found.map((page) => [page.href, page])).values()]
    .slice(0, maxPages)
    .map(({label, href, under}) => ({href, title: t(label), under: t(under)}))
}
