import type {Problem} from '#lib'
import {civilServant} from '../official.ts'
import {deriveOfficialColumns, type OfficialRow} from '../official-row.ts'
import type {ParsedOfficialForm} from './form.ts'

/** Warns of the stored values that a correction of another field replaces. */
export function findReplacedOfficialValues(row: OfficialRow, values: ParsedOfficialForm): Problem[] {
  const found: Problem[] = []
  const hasCircumstances = row.onProbationSince || row.absentSince || row.disciplinaryCaseOpenedOn
  if (hasCircumstances && row.personnelType === civilServant && (values.personnelType ?? civilServant) !== civilServant)
    found.push({field: 'personnelType', message: {key: 'official.form.dropsCircumstances'}})
  const typed = row.retiresOn === deriveOfficialColumns(row).retiresOn ? null : row.retiresOn
  if (typed && typed === values.retiresOn && values.birthDate && values.birthDate !== row.birthDate) {
    const calculated = deriveOfficialColumns({...row, birthDate: values.birthDate}).retiresOn
    if (calculated && calculated !== typed)
      found.push({field: 'birthDate', message: {key: 'official.form.replacesRetirement', values: {typed, calculated}}})
  }
  return found
}
