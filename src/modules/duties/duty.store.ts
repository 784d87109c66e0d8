import {
  type Ability,
  buildNameLookup,
  cached,
  cachedQuery,
  can,
  canSome,
  entity,
  type Reader,
  type RecordKind,
  type Role,
  roles,
  rowById,
  runQueryWithCache,
  translator,
  visible,
  withEvents,
} from '#core'
import {notFound} from '#lib'
import {hasLeftService} from '#modules/performance'
import {approvalSubmitterPermissions} from '#services/approvals'
import {
  type DutyKind,
  type DutyTable,
  dutyEvidenceSubject,
  dutyItemPath,
  dutyItemSubject,
  dutyKinds,
  dutyPath,
  dutySubject,
  editorRolesByDutyKind,
} from './duty.ts'

declare module '#core' {
  interface Permissions {
    Duty: 'read' | 'edit' | 'answer'
    DutyItem: 'read' | 'edit' | 'answer'
  }
}

const externalRoles: Role[] = ['administrator', 'external-assessor', 'peer-reviewer', 'committee-member']
/** The roles of people who work in the province, all of whom may read the status of its duties. */
export const provinceStaffRoles = roles.filter((role) => !externalRoles.includes(role))

export const formatDutyYearName = (
  {kind, fiscalYear}: Pick<DutyTable, 'kind' | 'fiscalYear'>,
  t = translator('th'),
): string => t('duty.name', {kind: t(`duty.kind.${kind}`), year: fiscalYear})

/**
 * The duty year entity. `edit` allows opening and closing a year and assigning its items. `answer` allows working on an
 * item, which the item's owner may also do until they leave the service.
 */
export const duties = entity('duty', {
  subject: dutySubject,
  event: 'duties.duty',
  name: buildNameLookup('duty', (row) => formatDutyYearName(row)),
  unlogged: ['listHash', 'more'],
  page: {
    label: 'duty.one',
    messages: 'duty',
    href: dutyPath,
    abilities({allow, provinces, actor, tied}) {
      for (const subject of [dutySubject, dutyItemSubject] as const) {
        allow('read', subject, {unitId: {$in: provinces(...provinceStaffRoles)}})
        for (const kind of dutyKinds)
          allow(['edit', 'answer'], subject, {kind, unitId: {$in: provinces(...editorRolesByDutyKind[kind])}})
      }
      const tables = {area: 'duties', unitId: {$in: provinces(...Object.values(editorRolesByDutyKind).flat())}}
      allow('read', 'SentTable', {...tables, accountId: actor.accountId})
      allow(['read', 'edit'], 'TableAnswer', tables)
      allow(approvalSubmitterPermissions, 'Decision', {
        matter: 'pmqa-assessment',
        unitId: {$in: provinces(...editorRolesByDutyKind.pmqa)},
      })
      for (const matter of ['ethics-plan', 'ethics-report'])
        allow(approvalSubmitterPermissions, 'Decision', {
          matter,
          unitId: {$in: provinces(...editorRolesByDutyKind.ethics)},
        })
      if (actor.accountId && !hasLeftService(tied))
        allow(['read', 'answer'], dutyItemSubject, {ownerId: actor.accountId})
    },
  },
})

export const dutyItems = entity('dutyItem', {
  subject: dutyItemSubject,
  event: 'duties.item',
  name: buildNameLookup('dutyItem', ({code, title}) => `${code} ${title}`),
  lists: ['demands', 'met'],
  unlogged: ['dutyId', 'kind', 'position', 'listed', 'more', 'page', 'yearsBack', 'ownerId', 'doneBy', 'recordOn'],
  page: {label: 'dutyItem.one', messages: 'dutyItem', href: dutyItemPath},
})

export const dutyEvidence = withEvents('dutyEvidence', {
  subject: dutyItemSubject,
  of: 'itemId',
  event: 'duties.item',
  as: {title: 'evidence'},
  known: ['title'],
  unlogged: ['dutyId', 'page'],
})

export const dutyRecords: Record<string, RecordKind> = {
  ...duties.record,
  ...dutyItems.record,
  // Withdrawn evidence is readable only by users who work on the item, so that withdrawing a wrong file hides it from
  // everyone else.
  [dutyEvidenceSubject]: {
    label: 'dutyItem.field.evidence',
    readable: (db, ability) =>
      canSome(ability, 'read', dutyItemSubject)
        ? db
            .selectFrom('dutyEvidence')
            .innerJoin('dutyItem', 'dutyItem.id', 'dutyEvidence.itemId')
            .select('dutyEvidence.id')
            .where(visible(ability, 'read', dutyItemSubject, 'dutyItem'))
            .where((where) =>
              where.or([where('withdrawnOn', 'is', null), visible(ability, 'answer', dutyItemSubject, 'dutyItem')]),
            )
        : null,
  },
}

export const findDutyYear = cached((db: Reader, unitId: string, kind: DutyKind, fiscalYear: number) =>
  db
    .selectFrom('duty')
    .selectAll()
    .where('unitId', '=', unitId)
    .where('kind', '=', kind)
    .where('fiscalYear', '=', fiscalYear)
    .executeTakeFirst(),
)

/** Finds the latest earlier year of a duty whose checklist the office has edited. */
export const findLastEditedDutyYear = (db: Reader, unitId: string, kind: DutyKind, before: number) =>
  db
    .selectFrom('duty')
    .selectAll()
    .where((where) => where.and({unitId, kind}))
    .where('fiscalYear', '<', before)
    .where('listEditedOn', 'is not', null)
    .where('destroyedOn', 'is', null)
    .orderBy('fiscalYear', 'desc')
    .executeTakeFirst()

const dutyByIdQuery = cachedQuery((db, {id}: {id: string}) => db.selectFrom('duty').selectAll().where('id', '=', id))

export async function dutyById(db: Reader, id: string): Promise<DutyTable> {
  const [duty] = await dutyByIdQuery(db, {id})
  if (!duty) throw notFound()
  return duty
}

export const listDutyItems = (db: Reader, dutyId: string) =>
  db.selectFrom('dutyItem').selectAll().where('dutyId', '=', dutyId).orderBy('position').execute()

/**
 * Lists the checklist items, in open duty years, that one of the named `AutoCompletionRule`s can mark as done. Such a
 * rule marks an item as done automatically when a matching record exists in Mukda.
 */
export const listAutoCompletableDutyItems = (db: Reader, names: readonly string[]) =>
  db
    .selectFrom('dutyItem')
    .innerJoin('duty', 'duty.id', 'dutyItem.dutyId')
    .selectAll('dutyItem')
    .select('duty.fiscalYear')
    .where('duty.closedOn', 'is', null)
    .where('dutyItem.state', '!=', 'dropped')
    .where('doneBy', 'in', ['', ...names])
    .orderBy('dutyItem.id')
    .execute()

/** Lists the evidence of an item or of a duty year, including withdrawn evidence. */
export const listDutyEvidence = (db: Reader, by: 'itemId' | 'dutyId', id: string) =>
  db.selectFrom('dutyEvidence').selectAll().where(by, '=', id).orderBy('id').execute()

export const dutyEvidenceById = (db: Reader, id: string) => rowById(db, 'dutyEvidence', id)

/** Finds the ID of the province whose duties the user may read. */
export async function findDutyProvinceId(db: Reader, ability: Ability): Promise<string | undefined> {
  const provinces = await runQueryWithCache(
    db,
    db.selectFrom('unit').select('provinceId').distinct().orderBy('provinceId'),
  )
  return provinces.map(({provinceId}) => provinceId).find((unitId) => can(ability, 'read', dutySubject, {unitId}))
}

export const listDutyYears = (db: Reader, unitId: string, kind: DutyKind): Promise<DutyTable[]> =>
  db.selectFrom('duty').selectAll().where('unitId', '=', unitId).where('kind', '=', kind).execute()
