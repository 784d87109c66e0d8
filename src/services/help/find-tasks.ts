// Finds tasks in the help guides, by the user's current page or by search terms.
import type {Actor} from '#core'
import {createObjectCache} from '#lib'
import {buildNormalisedSearchText, type Lang, splitWords} from '#thai'
import {guideNames, loadManualPage, type ManualPage, type ManualSection, manualSectionPath} from './manual.ts'

/**
 * Returns whether a guide or task is meant for one of the actor's roles. If it lists no roles, it is meant for
 * everyone.
 */
export const isHelpForActor = ({grants}: Actor, {roles}: ManualPage | ManualSection): boolean =>
  roles.length === 0 || grants.some(({role}) => roles.includes(role))

export const listHelpGuides = (lang: Lang): ManualPage[] =>
  guideNames.flatMap((name) => loadManualPage(`help/${name}`, lang) ?? [])

const listHelpTasks = (lang: Lang) =>
  listHelpGuides(lang).flatMap((guide) => guide.sections.map((task) => ({guide, task})))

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
export function findHelpTasksForPath(path: string, actor: Actor, lang: Lang) {
  const segments = path.split('/')
  const all = listHelpTasks(lang).map((each) => ({
    ...each,
    closeness: Math.max(0, ...each.task.pages.map((pattern) => closeness(pattern, segments))),
  }))
  const best = Math.max(1, ...all.map(({closeness}) => closeness))
  const nearest = all.filter(({closeness}) => closeness === best)
  const own = nearest.filter(({guide}) => isHelpForActor(actor, guide))
  return (own.length > 0 ? own : nearest).sort(
    (a, b) => Number(isHelpForActor(actor, b.task)) - Number(isHelpForActor(actor, a.task)),
  )
}

const cachedKeys = createObjectCache<ManualSection, {title: string; text: string}>(1)

const getSearchKeys = (task: ManualSection) =>
  cachedKeys(task, '', () => ({
    title: buildNormalisedSearchText(task.title, ...task.keywords),
    text: buildNormalisedSearchText(task.title, task.markdown.replace(/\]\([^)]*\)|[*`[]/g, '')),
  }))

const containsAllWords = (key: string, queryVariants: string[][]) =>
  queryVariants.some((words) => words.every((word) => key.includes(word)))

/**
 * Searches the help topics in both languages. `queryVariants` holds alternative word lists for the same query, and a
 * topic matches if it contains every word of any one list. Title matches come first, then topics from the guides for
 * the user's roles.
 */
export function searchHelpTasks(queryVariants: string[][], actor: Actor, lang: Lang) {
  // Split the query into words, because Thai is typed without spaces and seldom in the word order of a title.
  const split = queryVariants.map((words) => words.flatMap(splitWords))
  const translatedTasks = listHelpTasks(lang === 'th' ? 'en' : 'th')
  return listHelpTasks(lang)
    .flatMap(({guide, task}, at) => {
      const keys = [task, translatedTasks[at]?.task ?? task].map(getSearchKeys)
      const inTitle = keys.some(({title}) => containsAllWords(title, split))
      if (!inTitle && !keys.some(({text}) => containsAllWords(text, queryVariants))) return []
      return {guide, task, inTitle, rank: 2 * Number(inTitle) + Number(isHelpForActor(actor, guide))}
    })
    .sort((a, b) => b.rank - a.rank)
    .map(({guide, task, inTitle}) => ({
      href: manualSectionPath(guide, task),
      title: task.title,
      under: guide.title,
      inTitle,
    }))
}

/**
 * Returns the URL paths of the pages that matching help topics describe. A topic matches if its title or keywords
 * contain every word of any one list in `queryVariants`.
 */
export const searchHelpTaskPaths = (queryVariants: string[][]): string[] =>
  [...listHelpTasks('th'), ...listHelpTasks('en')].flatMap(({task}) =>
    containsAllWords(getSearchKeys(task).title, queryVariants) ? task.pages : [],
  )
