// What is wrong with a rule file, in a form that helps its author: where, what, and what to do.
import {translator} from '#core'
import type {Message} from '#lib'

/**
 * `file` is the path under the rules folder; `property` is a path such as `versions[0].requires.all[1].operator`, or ''
 * for the whole file.
 */
export type CatalogueProblem = {file: string; property: string; message: Message}

export type ReportCatalogueProblem = (property: string, key: string, values?: Message['values']) => void

/** Returns a function that appends a problem of `file` to `problems`. Its `key` names a message under `rules.load`. */
export const createProblemReporter =
  (file: string, problems: CatalogueProblem[]): ReportCatalogueProblem =>
  (property, key, values) =>
    problems.push({file, property, message: {key: `rules.load.${key}`, ...(values ? {values} : {})}})

/** Formats each error in the rule files as one line: `file: property: message`. */
export const formatCatalogueProblems = (problems: readonly CatalogueProblem[], lang: 'th' | 'en'): string[] =>
  problems.map(({file, property, message}) => {
    const place = property ? `${file}: ${property}` : file
    return `${place}: ${translator(lang)(message.key, message.values)}`
  })

/** Thrown when the rules cannot be used as they are, with every problem of every file. */
export class CatalogueError extends Error {
  readonly problems: readonly CatalogueProblem[]

  constructor(problems: readonly CatalogueProblem[]) {
    super(formatCatalogueProblems(problems, 'en').join('\n'))
    this.problems = problems
  }
}

/** The known name most similar to the one written, if it is close enough to have been meant. */
export function findClosestName(written: string, names: readonly string[]): string | null {
  const ranked = names
    .map((name) => ({name, distance: editDistance(written.toLowerCase(), name.toLowerCase())}))
    .sort((left, right) => left.distance - right.distance)
  const best = ranked[0]
  return best && best.distance <= Math.max(1, Math.floor(best.name.length / 3)) ? best.name : null
}

/** The number of letters to change, add or leave out to turn one word into the other. */
function editDistance(left: string, right: string): number {
  let row = Array.from({length: right.length + 1}, (_, column) => column)
  for (const [place, letter] of [...left].entries()) {
    const next = [place + 1]
    for (const [column, other] of [...right].entries()) {
      next.push(Math.min(next[column]! + 1, row[column + 1]! + 1, row[column]! + (letter === other ? 0 : 1)))
    }
    row = next
  }
  return row[right.length]!
}
