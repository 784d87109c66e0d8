import type {Message} from '#lib'
import {fullName} from '#thai'
import {civilServant} from '../official.ts'
import {deriveOfficialColumns, type OfficialRow} from '../official-row.ts'

/** Lists the questions about stored values that a correction of another field replaces. */
export function listReplacedValueQuestions(before: OfficialRow, after: OfficialRow, sentRetiresOn: string | null) {
  const questions: Message[] = []
  const name = fullName(before)
  const hasCircumstances = before.onProbationSince || before.absentSince || before.disciplinaryCaseOpenedOn
  if (hasCircumstances && after.personnelType !== civilServant)
    questions.push({key: 'official.form.dropsCircumstances', values: {name}})
  const typed = before.retiresOn === deriveOfficialColumns(before).retiresOn ? null : before.retiresOn
  if (typed && typed === sentRetiresOn && after.retiresOn && after.retiresOn !== typed)
    questions.push({key: 'official.form.replacesRetirement', values: {name, typed, calculated: after.retiresOn}})
  return questions
}
