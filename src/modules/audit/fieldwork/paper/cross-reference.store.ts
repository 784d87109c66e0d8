import {type Ability, type Reader, visible, type Writer} from '#core'
import {agenciesById} from '../../agencies.ts'
import type {CrossReferenceTable} from '../engagement/tables.ts'

type EndKind = CrossReferenceTable['toKind']

/**
 * The working paper, finding or evidence at one end of a cross-reference. `label` is its reference number. `paperId` is
 * the working paper whose page shows it, if any.
 */
export type CrossReferencedRecord = {
  kind: EndKind
  id: string
  label: string
  title: string
  paperId: string | null
  /** True for evidence that has been replaced by a newer version. */
  replaced: boolean
  isWithdrawn?: boolean
}

/**
 * Lists an engagement's working papers, findings and evidence that the user may see and cross-reference. `only` limits
 * the list to the given ids.
 */
export async function listReferenceableRecords(
  db: Reader,
  ability: Ability,
  engagementId: string,
  only: readonly string[] | null = null,
): Promise<CrossReferencedRecord[]> {
  if (only?.length === 0) return []
  const papers = await db
    .selectFrom('workingPaper')
    .select(['id', 'reference as label', 'title', 'id as paperId'])
    .where('engagementId', '=', engagementId)
    .where(visible(ability, 'read', 'WorkingPaper', 'workingPaper'))
    .$if(only !== null, (query) => query.where('id', 'in', only ?? []))
    .orderBy('referenceKey')
    .execute()
  const evidence = await db
    .selectFrom('evidence')
    .innerJoin('workingPaper', 'workingPaper.id', 'evidence.paperId')
    .select(['evidence.id', 'reference as label', 'evidence.name as title', 'evidence.paperId', 'replacedById'])
    .where('evidence.engagementId', '=', engagementId)
    .where(visible(ability, 'read', 'WorkingPaper', 'workingPaper'))
    .$if(only !== null, (query) => query.where('evidence.id', 'in', only ?? []))
    .orderBy('workingPaper.referenceKey')
    .orderBy('evidence.id')
    .execute()
  const findings = await db
    .selectFrom('finding')
    .select(['id', 'number', 'title', 'commonId', 'agencyId', 'state'])
    .where('engagementId', '=', engagementId)
    .$if(only !== null, (query) => query.where('id', 'in', only ?? []))
    .where(visible(ability, 'read', 'Finding', 'finding'))
    .orderBy('number')
    .orderBy('id')
    .execute()
  const agencies = await agenciesById(db)
  return [
    ...papers.map((row) => ({...row, kind: 'paper' as const, replaced: false})),
    ...findings.map(({id, number, title, commonId, agencyId, state}) => ({
      id,
      title: commonId ? `${title} (${agencies.get(agencyId)?.name ?? ''})` : title,
      isWithdrawn: state === 'withdrawn',
      kind: 'finding' as const,
      label: String(number),
      paperId: null,
      replaced: false,
    })),
    ...evidence.map(({replacedById, ...row}) => ({
      ...row,
      kind: 'evidence' as const,
      replaced: replacedById !== null,
    })),
  ]
}

/** Lists the cross-references from or to any of the given records. */
export const listCrossReferences = (
  db: Reader,
  engagementId: string,
  ids: readonly string[],
): Promise<CrossReferenceTable[]> =>
  db
    .selectFrom('crossReference')
    .selectAll()
    .where('engagementId', '=', engagementId)
    .where((where) => where.or([where('fromId', 'in', ids), where('toId', 'in', ids)]))
    .orderBy('recordedAt')
    .orderBy('toId')
    .execute()

export const insertReference = (db: Writer, row: CrossReferenceTable) =>
  db.insertInto('crossReference').values(row).execute()

export const deleteReference = (db: Writer, {engagementId, fromId, toId}: CrossReferenceTable) =>
  db
    .deleteFrom('crossReference')
    .where('engagementId', '=', engagementId)
    .where('fromId', '=', fromId)
    .where('toId', '=', toId)
    .execute()

/** Deletes all cross-references from or to a record that is being deleted. */
export const deleteReferencesTo = (db: Writer, engagementId: string, id: string) =>
  db
    .deleteFrom('crossReference')
    .where('engagementId', '=', engagementId)
    .where((where) => where.or([where('fromId', '=', id), where('toId', '=', id)]))
    .execute()
