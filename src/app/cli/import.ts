import {basename} from 'node:path'
import {isFull} from '#core'
import {type ImportReport, importOfficials} from '#modules/personnel'
import {answer, type Command, lang, printError, readArgs, t, WrongUse, withDeps} from './command.ts'
import {answersIn, fileBytes, questionLine} from './table-file.ts'

export const importCommand: Command = {
  usage: {'import officials FILE [--dry-run] [--answers FILE]': 'import'},
  async run(args) {
    const {positionals, values} = readArgs(args, {'dry-run': {type: 'boolean'}, answers: {type: 'string'}})
    const [what, file, ...rest] = positionals
    if (what !== undefined && what !== 'officials') throw new WrongUse('noCommand', {name: `import ${what}`})
    if (file === undefined) throw new WrongUse('incomplete', {command: 'import'})
    if (rest.length > 0) throw new WrongUse('tooMany', {said: rest.join(' ')})
    const bytes = await fileBytes(file)
    const answers = await answersIn(values.answers)
    const options = {answers, fileName: basename(file), dryRun: values['dry-run'] === true, lang, progress, alone: true}
    const report = await withDeps((deps, caller) => importOfficials(deps, caller, bytes, options)).catch(explainFull)
    answer(values.json, report, () => linesOf(report, options.dryRun))
    return report.refused + report.problems.length + report.questions.length > 0 ? 1 : 0
  },
}

function progress(done: number, of: number): void {
  printError(t('import.doing.applying', {done, rows: of}))
}

function explainFull(error: unknown): never {
  if (isFull(error)) throw new Error(t('import.problem.diskFull'), {cause: error})
  throw error
}

const mostLines = 200

const rowOf = ({row, sheet}: {row?: number; sheet?: string}) => (sheet ? `${row} (${sheet})` : (row ?? '-'))

function linesOf(report: ImportReport, dryRun: boolean): string[] {
  const {read, created, changed, unchanged, refused, problems, warnings, changes, questions} = report
  const lines = [
    t(dryRun ? 'import.told.foreseen' : 'import.told.done', {read, created, changed, unchanged, refused}),
    ...questions.map(questionLine),
    ...(report.missing ? [t('import.missing.line', {names: report.missing.join(', ')})] : []),
    ...problems.map((each) => t('import.told.problem', {...each, row: rowOf(each)})),
    ...warnings.map((each) => t('import.told.warning', {column: '-', ...each, row: rowOf(each)})),
    ...changes.map((each) =>
      t('import.told.change', {...each, row: rowOf(each), before: each.before ?? '-', after: each.after ?? '-'}),
    ),
  ]
  const more = lines.length - mostLines
  return more > 0 ? [...lines.slice(0, mostLines), t('import.told.more', {count: more})] : lines
}
