// The commands that load a table into the database.

import {readFile, stat} from 'node:fs/promises'
import {basename} from 'node:path'
import {fileURLToPath} from 'node:url'
import {z} from 'zod'
import {type Deps, isDiskFullError} from '#core'
import {conflict} from '#lib'
import {checkFileSize, decodeText} from '#lib/sheets'
import type {ImportAnswers} from '#lib/tables'
import {findRootUnitId} from '#modules/compliance'
import {
  exampleUnitsCsvUrl,
  findUnitByName,
  type ImportOptions,
  type ImportReport,
  importOfficials,
  importUnits,
} from '#modules/personnel'
import type {QuestionView} from '#services/imports'
import {type Day, readThaiDate} from '#thai'
import {type Command, lang, printError, printResult, readArgs, t, UsageError, withPrivateKeys} from './command.ts'

/** Reads an input file, rejecting a file over the size limit before loading it into memory. */
async function fileBytes(file: string): Promise<Uint8Array> {
  const found = await stat(file).catch(() => null)
  if (!found || found.isDirectory()) throw new UsageError('noFile', {file})
  checkFileSize({length: found.size})
  return readFile(file).catch((error) => {
    throw new UsageError('unreadable', {file, reason: error.message})
  })
}

/**
 * The schema of the `--answers` file: either answers keyed by question id, or the printed list of questions with an
 * `answer` added to each.
 */
const answersFile = z.union([
  z.record(z.string(), z.string()),
  z
    .array(z.object({id: z.string(), answer: z.string()}))
    .transform((all) => Object.fromEntries(all.map(({id, answer}) => [id, answer]))),
])

async function readAnswersFile(file: string | undefined): Promise<ImportAnswers> {
  if (file === undefined) return {}
  const text = decodeText(await fileBytes(file))
  try {
    return answersFile.parse(JSON.parse(text))
  } catch {
    throw new UsageError('answers', {file})
  }
}

function readTiming(
  {since, correction}: {since?: string | undefined; correction?: boolean | undefined},
  today: Day,
): NonNullable<ImportOptions['timing']> {
  if (since === undefined) return correction ? {manner: 'correction'} : {manner: 'change', since: today}
  const read = readThaiDate(since)
  if (correction || !read.ok || read.day > today)
    throw new UsageError('since', {option: '--since', other: '--correction'})
  return {manner: 'change', since: read.day}
}

const maxChoices = 6

function questionLine({choices, ...question}: QuestionView): string {
  const some = choices.length > maxChoices ? [...choices.slice(0, maxChoices), '…'] : choices
  return t('import.told.question', {...question, choices: some.join(' | ')})
}

export const importCommand: Command = {
  usage: {'import officials FILE [--dry-run] [--answers FILE] [--since DAY | --correction]': 'import'},
  async run(args) {
    const {positionals, values} = readArgs(args, {
      'dry-run': {type: 'boolean'},
      answers: {type: 'string'},
      since: {type: 'string'},
      correction: {type: 'boolean'},
    })
    const [what, file, ...rest] = positionals
    if (what !== undefined && what !== 'officials') throw new UsageError('noCommand', {name: `import ${what}`})
    if (file === undefined) throw new UsageError('incomplete', {command: 'import'})
    if (rest.length > 0) throw new UsageError('tooMany', {said: rest.join(' ')})
    const bytes = await fileBytes(file)
    const answers = await readAnswersFile(values.answers)
    const options = {answers, fileName: basename(file), dryRun: values['dry-run'] === true, lang, progress, alone: true}
    const report = await withPrivateKeys((deps, caller) =>
      importOfficials(deps, caller, bytes, {...options, timing: readTiming(values, deps.clock.today())}),
    ).catch(explainDiskFull)
    printResult(values.json, report, () => formatImportReport(report, options.dryRun))
    return report.refused + report.problems.length + report.questions.length > 0 ? 1 : 0
  },
}

function progress(done: number, of: number): void {
  printError(t('import.doing.applying', {done, rows: of}))
}

function explainDiskFull(error: unknown): never {
  if (isDiskFullError(error)) throw new Error(t('import.problem.diskFull'), {cause: error})
  throw error
}

const maxLines = 200

const formatRowLocation = ({row, sheet}: {row?: number; sheet?: string}) => (sheet ? `${row} (${sheet})` : (row ?? '-'))

function formatImportReport(report: ImportReport, dryRun: boolean): string[] {
  const {read, created, changed, unchanged, refused, problems, warnings, changes, questions} = report
  const lines = [
    t(dryRun ? 'import.told.foreseen' : 'import.told.done', {read, created, changed, unchanged, refused}),
    ...questions.map(questionLine),
    ...(report.missing ? [t('import.missing.line', {names: report.missing.join(', ')})] : []),
    ...problems.map((each) => t('import.told.problem', {...each, row: formatRowLocation(each)})),
    ...warnings.map((each) => t('import.told.warning', {column: '-', ...each, row: formatRowLocation(each)})),
    ...changes.map((each) =>
      t('import.told.change', {
        ...each,
        row: formatRowLocation(each),
        before: each.before ?? '-',
        after: each.after ?? '-',
      }),
    ),
  ]
  const more = lines.length - maxLines
  return more > 0 ? [...lines.slice(0, maxLines), t('import.told.more', {count: more})] : lines
}

/**
 * Returns whether the installation belongs to a province other than Mukdahan. The built-in table holds Mukdahan's
 * units, which could never be removed from another province's register.
 */
const isAnotherProvince = async ({db}: Deps): Promise<boolean> =>
  (await findRootUnitId(db)) !== null && !(await findUnitByName(db, 'จังหวัดมุกดาหาร'))

export const seedCommand: Command = {
  usage: {'seed [FILE] [--answers FILE]': 'seed'},
  async run(args) {
    const {positionals, values} = readArgs(args, {answers: {type: 'string'}})
    const bytes = await fileBytes(positionals[0] ?? fileURLToPath(exampleUnitsCsvUrl))
    const answers = await readAnswersFile(values.answers)
    const report = await withPrivateKeys(async (deps, caller) => {
      if (!positionals[0] && (await isAnotherProvince(deps))) throw conflict('cli.otherProvince')
      return importUnits(deps, caller, {bytes, answers}, t)
    })
    const {questions, warnings, ...seeded} = report
    printResult(values.json, report, () => [
      t(questions.length > 0 ? 'personnel.unit.import.waits' : 'personnel.unit.said.imported', seeded),
      ...questions.map(questionLine),
      ...warnings.map(({problem}) => problem),
    ])
    return questions.length > 0 ? 1 : 0
  },
}
