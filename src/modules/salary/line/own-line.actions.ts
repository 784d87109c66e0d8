// Nobody answers for his own increase. Where HR is one person she must, or no round could be ordered.
import {type Caller, can, type Deps, type Reader, type Tx} from '#core'
import {isOwnFile} from '#modules/personnel'
import {otherHolder} from '#services/accounts'
import {noteSignature, typedOn} from '#services/from-paper'
import type {Day} from '#thai'
import type {SalaryLineTable} from '../tables.ts'

type Asker = Pick<Caller, 'actor' | 'ability'> & {db: Reader; today: Day}

export const answersOwnLine = async (asker: Asker, {officialId, unitId}: SalaryLineTable): Promise<boolean> =>
  can(asker.ability, 'edit', 'SalaryLine', {unitId}) &&
  (await isOwnFile(asker, officialId)) &&
  !(await otherHolder(asker.db, ['hr-head', 'hr-officer'], [asker.actor.accountId], asker.today))

/** Makes the form wait until a second person has compared these answers with her papers. */
export async function compareOwnAnswers(tx: Tx, deps: Deps, {id, unitId}: SalaryLineTable, changed: object) {
  const facts = Object.entries(changed).map(([name, value]) => ({
    label: `salaryLine.field.${name}`,
    value: typeof value === 'boolean' ? {key: value ? 'layout.yes' : 'layout.no'} : String(value ?? '-'),
  }))
  const power = {holders: async () => [], isOwnMatter: true, facts}
  const paper = {doneOn: typedOn(tx), signer: null, paperNumber: null}
  await noteSignature(tx, deps, 'own-increase-answered', {subjectId: id, unitId}, paper, {power})
}
