import {fileURLToPath} from 'node:url'
import {importUnits, shippedUnits} from '#modules/personnel'
import {answer, type Command, readArgs, t, withDeps} from './command.ts'
import {answersIn, fileBytes, questionLine} from './table-file.ts'

export const seed: Command = {
  usage: {'seed [FILE] [--answers FILE]': 'seed'},
  async run(args) {
    const {positionals, values} = readArgs(args, {answers: {type: 'string'}})
    const bytes = await fileBytes(positionals[0] ?? fileURLToPath(shippedUnits))
    const answers = await answersIn(values.answers)
    const report = await withDeps((deps, caller) => importUnits(deps, caller, {bytes, answers}, t))
    const {questions, warnings, ...seeded} = report
    answer(values.json, report, () => [
      t(questions.length > 0 ? 'personnel.unit.import.waits' : 'personnel.unit.said.imported', seeded),
      ...questions.map(questionLine),
      ...warnings.map(({problem}) => problem),
    ])
    return questions.length > 0 ? 1 : 0
  },
}
