import {fileURLToPath} from 'node:url'
import type {Deps} from '#core'
import {conflict} from '#lib'
import {provinceUnit} from '#modules/compliance'
import {importUnits, shippedUnits, unitNamed} from '#modules/personnel'
import {answer, type Command, readArgs, t, withDeps} from './command.ts'
import {answersIn, fileBytes, questionLine} from './table-file.ts'

/** The shipped table holds Mukdahan's units, which could never be removed from another province's register. */
const isAnotherProvince = async ({db}: Deps): Promise<boolean> =>
  (await provinceUnit(db)) !== null && !(await unitNamed(db, 'จังหวัดมุกดาหาร'))

export const seed: Command = {
  usage: {'seed [FILE] [--answers FILE]': 'seed'},
  async run(args) {
    const {positionals, values} = readArgs(args, {answers: {type: 'string'}})
    const bytes = await fileBytes(positionals[0] ?? fileURLToPath(shippedUnits))
    const answers = await answersIn(values.answers)
    const report = await withDeps(async (deps, caller) => {
      if (!positionals[0] && (await isAnotherProvince(deps))) throw conflict('cli.otherProvince')
      return importUnits(deps, caller, {bytes, answers}, t)
    })
    const {questions, warnings, ...seeded} = report
    answer(values.json, report, () => [
      t(questions.length > 0 ? 'personnel.unit.import.waits' : 'personnel.unit.said.imported', seeded),
      ...questions.map(questionLine),
      ...warnings.map(({problem}) => problem),
    ])
    return questions.length > 0 ? 1 : 0
  },
}
