import {readFile, stat} from 'node:fs/promises'
import {basename} from 'node:path'
import {z} from 'zod'
import type {ImportReport} from '../personnel/import/import-report.ts'
import {importOfficials} from '../personnel/index.ts'
import {isFull} from '../platform/db/dialect.ts'
import {checkFileSize} from '../platform/sheets/limits.ts'
import type {Answers} from '../platform/table/reading.ts'
import {answer, type Command, lang, readArgs, tell, WrongUse, withParts, words} from './command.ts'

export const importCommand: Command = {
  usage: {'import officials FILE [--dry-run] [--answers FILE]': 'import'},
  async run(args) {
    const {positionals, values} = readArgs(args, {'dry-run': {type: 'boolean'}, answers: {type: 'string'}})
    const [what, file, ...rest] = positionals
    if (what !== undefined && what !== 'officials') throw new WrongUse('noCommand', {name: `import ${what}`})
    if (file === undefined) throw new WrongUse('incomplete', {command: 'import'})
    if (rest.length > 0) throw new WrongUse('tooMany', {said: rest.join(' ')})
    const bytes = await read(file)
    const answers = values.answers === undefined ? {} : await answersIn(values.answers)
    const options = {answers, fileName: basename(file), dryRun: values['dry-run'] === true, lang, progress, alone: true}
    const report = await withParts((parts, caller) => importOfficials(parts, caller, bytes, options)).catch(explainFull)
    answer(values.json, report, () => linesOf(report, options.dryRun))
    return report.refused + report.problems.length + report.questions.length > 0 ? 1 : 0
  },
}

/** A file over the limit is refused before it is in memory. */
async function read(file: string): Promise<Uint8Array> {
  const found = await stat(file).catch(() => null)
  if (!found?.isFile()) throw new WrongUse('noFile', {file})
  checkFileSize({length: found.size})
  return readFile(file)
}

/** Answers by the ids of their questions, or the questions as they were printed, each with its `answer`. */
const answersFile = z.union([
  z.record(z.string(), z.string()),
  z
    .array(z.object({id: z.string(), answer: z.string()}))
    .transform((all) => Object.fromEntries(all.map(({id, answer}) => [id, answer]))),
])

async function answersIn(file: string): Promise<Answers> {
  const text = new TextDecoder().decode(await read(file))
  try {
    return answersFile.parse(JSON.parse(text))
  } catch {
    throw new WrongUse('answers', {file})
  }
}

function progress(done: number, of: number): void {
  tell(words('import.doing.applying', {done, rows: of}))
}

function explainFull(error: unknown): never {
  if (isFull(error)) throw new Error(words('import.problem.diskFull'), {cause: error})
  throw error
}

const mostLines = 200
const mostChoices = 6

const rowOf = ({row, sheet}: {row?: number; sheet?: string}) => (sheet ? `${row} (${sheet})` : (row ?? '-'))

function linesOf(report: ImportReport, dryRun: boolean): string[] {
  const {read, created, changed, unchanged, refused, problems, warnings, changes, questions} = report
  const lines = [
    words(dryRun ? 'import.told.foreseen' : 'import.told.done', {read, created, changed, unchanged, refused}),
    ...questions.map(({choices, ...question}) => {
      const some = choices.length > mostChoices ? [...choices.slice(0, mostChoices), '…'] : choices
      return words('import.told.question', {...question, choices: some.join(' | ')})
    }),
    ...problems.map((each) => words('import.told.problem', {...each, row: rowOf(each)})),
    ...warnings.map((each) => words('import.told.warning', {column: '-', ...each, row: rowOf(each)})),
    ...changes.map((each) =>
      words('import.told.change', {...each, row: rowOf(each), before: each.before ?? '-', after: each.after ?? '-'}),
    ),
  ]
  const more = lines.length - mostLines
  return more > 0 ? [...lines.slice(0, mostLines), words('import.told.more', {count: more})] : lines
}
