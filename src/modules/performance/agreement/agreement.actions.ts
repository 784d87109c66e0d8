import {can, type Deps, type Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {findOfficialsByName, provinceOfUnit} from '#modules/personnel'
import {fullName} from '#thai'
import {type AgreementScale, getFrameworkVersion} from '../framework/framework.ts'
import type {NewAgreement} from './agreement.fields.ts'
import {agreements, findAgreementPartyOfficial, lockAgreementUnit} from './agreement.store.ts'
import {type AgreementKey, agreementKinds, isPersonalAgreementLevel} from './agreement.ts'
import {createAgreementPartyFinder} from './parties.ts'

export const buildRecordedByColumns = (tx: Tx) => ({recordedAt: tx.now, recordedByName: tx.actor.name, version: 1})

/**
 * Finds the official who makes a personal agreement: the person named in the form, or else the user.
 * @throws Refusal invalid on the field `official`.
 */
async function resolveResponsibleOfficial(tx: Tx, {unitId, official}: NewAgreement) {
  const own = tx.actor.officialId
  if (official === null && own !== null) return findAgreementPartyOfficial(tx.db, own)
  if (official === null) throw invalidField('official', 'form.required')
  const [first, ...others] = unitId
    ? ((await findOfficialsByName(tx.db, await provinceOfUnit(tx.db, unitId), [official])).get(official) ?? [])
    : []
  if (!first) throw invalidField('official', 'agreement.problem.nobodyCalled', {name: official})
  if (others.length > 0) throw invalidField('official', 'agreement.problem.severalCalled', {name: official})
  return findAgreementPartyOfficial(tx.db, first.id)
}

/**
 * Drafts an agreement with the scale and periods of its framework.
 * @returns The agreement's ID.
 * @throws Refusal invalid or forbidden; conflict if the unit or official already has an agreement for this year and
 * framework.
 */
export async function draftAgreement(tx: Tx, deps: Deps, input: NewAgreement): Promise<string> {
  const kind = agreementKinds.find(({value}) => value === input.kind)
  if (!kind) throw invalidField('kind', 'form.choiceUnknown')
  const {framework, level} = kind
  const person = isPersonalAgreementLevel(level) ? await resolveResponsibleOfficial(tx, input) : null
  const unitId = person?.unitId ?? input.unitId
  if (!unitId) throw invalidField('unitId', 'form.choiceRequired')
  const side = {framework, level, fiscalYear: input.fiscalYear, unitId, officialId: person?.id ?? null}
  if (!can(tx.ability, 'draft', 'Agreement', side))
    throw invalidField(person ? 'official' : 'unitId', 'agreement.problem.notYours')
  return addAgreement(
    tx,
    createAgreementPartyFinder(deps, tx.db),
    side,
    getFrameworkVersion(framework, input.fiscalYear, tx.today),
  )
}

/**
 * Inserts a draft agreement with the current names and positions of both parties.
 * @throws Refusal forbidden; conflict if the unit or official already has an agreement for this year and framework.
 */
export async function addAgreement(
  tx: Tx,
  parties: ReturnType<typeof createAgreementPartyFinder>,
  side: AgreementKey,
  {scale, periods}: {scale: AgreementScale; periods: number[]},
): Promise<string> {
  const person = side.officialId ? await findAgreementPartyOfficial(tx.db, side.officialId) : null
  const maker = person ? {name: fullName(person), post: person.positionTitle ?? ''} : await parties.of(side, 'maker')
  const receiver = await parties.of(side, 'receiver')
  await lockAgreementUnit(tx.db, side.unitId)
  return agreements.add(
    tx,
    'draft',
    {
      ...side,
      makerName: maker.name,
      makerPost: maker.post,
      receiverName: receiver.name,
      receiverPost: receiver.post,
      scale,
      periods: JSON.stringify(periods),
      state: 'draft',
      edition: 1,
    },
    'drafted',
  )
}

/** Cancels a draft, or an agreement that the other side never signed. */
export async function cancelAgreement(tx: Tx, id: string, {reason, version}: {reason: string; version: number}) {
  const row = await agreements.lockForUpdate(tx, id, 'draft', version)
  if (row.state !== 'draft' && row.state !== 'half-signed') throw conflict('agreement.problem.notADraft')
  await agreements.change(tx, row, {state: 'cancelled'}, 'cancelled', {reason})
}
