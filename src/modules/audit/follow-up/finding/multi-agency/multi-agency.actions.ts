// A finding that is common to several agencies is one record for each. They share their number and their `commonId`.

import {hasChangedFields, type Reader, type Tx} from '#core'
import {conflict, invalidField, pluckIds} from '#lib'
import {agenciesById} from '../../../agencies.ts'
import {addFinding, changeFinding, lockEngagementForDrafting} from '../draft/draft.actions.ts'
import {type FindingInput, findingFields} from '../finding.fields.ts'
import {findings, listEngagementFindings} from '../finding.store.ts'
import {buildFieldsByName, commonFindingParts, type findingAmountFieldNames} from '../finding.ts'
import {listCitedPaperIds} from '../finding-reference.store.ts'
import type {FindingTable} from '../tables.ts'
import {askAboutOtherAgenciesNamed} from './multi-agency.questions.ts'

type Amounts = Partial<Pick<FindingInput, (typeof findingAmountFieldNames)[number]>>
/** What only one agency's finding has. */
export type AgencyFindingPart = Amounts & {agencyId: string; ownCondition: string | null}
export type CommonFindingInput = Omit<FindingInput, keyof AgencyFindingPart | 'repeatOf' | 'version'>

const nameOf = async (tx: Tx, agencyId: string) => (await agenciesById(tx.db)).get(agencyId)?.name ?? null

async function askAboutNames(tx: Tx, engagementId: string, ids: readonly string[]) {
  const rows = (await listEngagementFindings(tx.db, engagementId)).filter(({id}) => ids.includes(id))
  await askAboutOtherAgenciesNamed(tx, engagementId, rows)
}

/**
 * Drafts one finding for each agency. Unless a responsible person is given, each agency is responsible for its own.
 * @returns the ID of the first
 */
export async function addCommonFinding(
  tx: Tx,
  engagementId: string,
  shared: CommonFindingInput,
  [first, ...others]: readonly AgencyFindingPart[],
): Promise<string> {
  if (!first) throw invalidField('', 'commonFinding.problem.none')
  const id = await addFinding(tx, engagementId, {
    ...shared,
    ...first,
    owner: shared.owner ?? (await nameOf(tx, first.agencyId)),
    version: 0,
  })
  await extendFinding(tx, engagementId, id, others)
  await askAboutNames(tx, engagementId, [id])
  return id
}

/** Drafts a finding for further agencies, with the shared texts of the finding `id`. */
export async function extendFinding(tx: Tx, engagementId: string, id: string, parts: readonly AgencyFindingPart[]) {
  if (parts.length === 0) return
  await lockEngagementForDrafting(tx, engagementId)
  const source = await findings.locked(tx, id, null, {engagementId})
  if (source.state === 'withdrawn') throw conflict('finding.problem.over')
  const commonId = source.commonId ?? id
  if (!source.commonId) await findings.change(tx, source, {commonId}, 'made-common')
  const shared = {
    ...pickFields(source, [...commonFindingParts, 'dueOn', 'seriousNotedOn']),
    papers: await listCitedPaperIds(tx.db, engagementId, id),
    version: 0,
  }
  const hasNamedOwner = source.owner !== (await nameOf(tx, source.agencyId))
  const added = await Array.fromAsync(parts, async (part) => {
    const owner = hasNamedOwner ? source.owner : await nameOf(tx, part.agencyId)
    const {number} = await findings.locked(tx, id, null)
    return addFinding(tx, engagementId, {...shared, ...part, owner}, {commonId, number})
  })
  await askAboutNames(tx, engagementId, added)
}

const pickFields = <Row, Name extends keyof Row>(row: Row, names: readonly Name[]) =>
  buildFieldsByName(names as readonly (Name & string)[], (name) => row[name]) as Pick<Row, Name>

/** Saves some values of a draft, and keeps the others. */
export async function changeFindingParts(tx: Tx, id: string, changes: Partial<FindingInput>): Promise<void> {
  const row = await findings.locked(tx, id, null)
  const papers = await listCitedPaperIds(tx.db, row.engagementId ?? '', id)
  const names = Object.keys(findingFields).filter((name) => name in row) as (keyof FindingInput & keyof FindingTable)[]
  const stored = {...pickFields(row, names), papers}
  if (hasChangedFields(stored, changes)) await changeFinding(tx, id, {...stored, ...changes, version: row.version})
}

export const listSiblingDrafts = async (db: Reader, {id, engagementId, commonId}: FindingTable) =>
  commonId
    ? (await listEngagementFindings(db, engagementId ?? '')).filter(
        (it) => it.commonId === commonId && it.id !== id && it.state === 'draft',
      )
    : []

/** Copies the changes to a draft's shared parts to the other agencies' drafts, wherever those had the same value. */
export async function copyChangesToSiblings(tx: Tx, before: FindingTable): Promise<void> {
  const after = await findings.locked(tx, before.id, null)
  const siblings = await listSiblingDrafts(tx.db, after)
  for (const sibling of siblings) {
    const names = ([...commonFindingParts, 'dueOn', 'owner', 'seriousNotedOn'] as const).filter(
      (name) => sibling[name] === before[name],
    )
    await changeFindingParts(tx, sibling.id, pickFields(after, names))
  }
  await askAboutNames(tx, before.engagementId ?? '', [before.id, ...pluckIds(siblings)])
}
