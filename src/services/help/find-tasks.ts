// Finds tasks in the help guides, by the user's current page or by search terms.
import type {Actor} from '#core'
import {cacheFor} from '#lib'
import {type Lang, searchText, splitWords} from '#thai'
import {guideNames, type ManualPage, manualPage, type Section, sectionPath} from './manual.ts'

/**
 * Returns whether a guide or task is meant for one of the actor's roles. If it lists no roles, it is meant for
 * everyone.
 */
export const isFor = ({grants}: Actor, {roles}: ManualPage | Section): boolean =>
  roles.length === 0 || grants.some(({role}) => roles.includes(role))

export const guidesIn = (lang: Lang): ManualPage[] =>
  guideNames.flatMap((name) => manualPage(`help/${name}`, lang) ?? [])

const tasksIn = (lang: Lang) => guidesIn(lang).flatMap((guide) => guide.sections.map((task) => ({guide, task})))

/**
 * Returns the number of segments in `pattern` if the pattern matches the path or one of its ancestors, and 0 otherwise.
 */
function closeness(pattern: string, path: readonly string[]): number {
  const segments = pattern.split('/')
  const fits = segments.every((segment, at) => segment === path[at])
  return fits ? segments.length : 0
}

/**
 * Finds the help tasks that best match a URL path, in which ids are written as `:id`. Guides for other roles are used
 * only if the user's own guides have no best match.
 */
export function tasksAt(path: string, actor: Actor, lang: Lang) {
  const segments = path.split('/')
  const all = tasksIn(lang).map((each) => ({
    ...each,
    closeness: Math.max(0, ...each.task.pages.map((pattern) => closeness(pattern, segments))),
  }))
  const best = Math.max(1, ...all.map(({closeness}) => closeness))
  const nearest = all.filter(({closeness}) => closeness === best)
  const own = nearest.filter(({guide}) => isFor(actor, guide))
  return (own.length > 0 ? own : nearest).sort((a, b) => Number(isFor(actor, b.task)) - Number(isFor(actor, a.task)))
}

const cachedKeys = cacheFor<Section, {title: string; text: string}>(1)

const keysOf = (task: Section) =>
  cachedKeys(task, '', () => ({
    title: searchText(task.title, ...task.keywords),
    text: searchText(task.title, task.markdown.replace(/\]\([^)]*\)|[*`[]/g, '')),
  }))

const hasAll = (key: string, readings: string[][]) =>
  readings.some((words) => words.every((word) => key.includes(word)))

/**
 * Searches the help tasks in both languages. A task matches if it contains all words of one interpretation of the
 * query. Title matches rank first, then the user's own guides.
 */
export function tasksWith(readings: string[][], actor: Actor, lang: Lang) {
  // Split the query into words, because Thai is typed without spaces and seldom in the word order of a title.
  const split = readings.map((words) => words.flatMap(splitWords))
  const twins = tasksIn(lang === 'th' ? 'en' : 'th')
  return tasksIn(lang)
    .flatMap(({guide, task}, at) => {
      const keys = [task, twins[at]?.task ?? task].map(keysOf)
      const inTitle = keys.some(({title}) => hasAll(title, split))
      if (!inTitle && !keys.some(({text}) => hasAll(text, readings))) return []
      return {guide, task, inTitle, rank: 2 * Number(inTitle) + Number(isFor(actor, guide))}
    })
    .sort((a, b) => b.rank - a.rank)
    .map(({guide, task, inTitle}) => ({href: sectionPath(guide, task), title: task.title, under: guide.title, inTitle}))
}

/**
 * Returns the page paths of the help tasks whose title or keywords contain all words of one interpretation of the
 * query.
 */
export const pathsOfTasks = (readings: string[][]): string[] =>
  [...tasksIn('th'), ...tasksIn('en')].flatMap(({task}) => (hasAll(keysOf(task).title, readings) ? task.pages : []))
