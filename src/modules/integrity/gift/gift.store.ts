import {type Ability, buildNameLookup, cached, createRowPrecheck, entity, type Reader, rowById, translator} from '#core'
import {pluckIds} from '#lib'
import {buildNormalisedSearchText, type Day, fiscalYearEnd, fiscalYearStart, formatBaht} from '#thai'
import {
  giftName,
  giftPath,
  giftPolicySubject,
  giftSubject,
  listMissingGiftReportDetails,
  noGiftPolicyPath,
  parseGiftItems,
} from './gift.ts'
import type {GiftPolicyTable} from './tables.ts'

export const gifts = entity('gift', {
  subject: giftSubject,
  event: 'integrity.gift',
  name: buildNameLookup('gift', giftName),
  say: {
    items: (items) => parseGiftItems({items}).map(({what, value}) => `${what} ${formatBaht(value)} บาท`),
    itemsMissing: (itemsMissing) =>
      listMissingGiftReportDetails({itemsMissing}).map((name) => translator('th')(`gift.particular.${name}`)),
    ofGovernor: (is) => is === 1,
  },
  unlogged: ['accountId', 'officialId', 'state'],
  page: {label: 'gift.one', messages: 'gift', href: giftPath, confidential: true},
})

/** Lists the gifts that await a decision or their return, and those with the given IDs. It checks no permission. */
export const listOpenGifts = cached((db: Reader, ids: string[]) =>
  db
    .selectFrom('gift')
    .selectAll()
    .where((where) => where('state', 'in', ['reported', 'decided']).or('id', 'in', ['', ...ids]))
    .orderBy('id')
    .execute(),
)

const hasAnyGifts = createRowPrecheck((db) => db.selectFrom('gift').select(['accountId', 'officialId', 'unitId']))

/** Lists the gifts received in a fiscal year, newest first. `withOpen` adds the open declarations of other years. */
export async function listVisibleGifts(
  db: Reader,
  ability: Ability,
  {year, withOpen}: {year: number | 'all'; withOpen: boolean},
) {
  if (!(await hasAnyGifts(db, ability.rulesFor('read', giftSubject)))) return []
  const all = gifts.all(db, ability)
  const chosen =
    year === 'all'
      ? all
      : all.where((where) =>
          where.or([
            where.between('receivedOn', fiscalYearStart(year), fiscalYearEnd(year)),
            ...(withOpen ? [where('state', 'in', ['reported', 'decided'])] : []),
          ]),
        )
  return chosen.orderBy('receivedOn', 'desc').orderBy('id', 'desc').execute()
}

export async function findFirstGiftDate(db: Reader, ability: Ability): Promise<Day | undefined> {
  if (!(await hasAnyGifts(db, ability.rulesFor('read', giftSubject)))) return undefined
  return (await gifts.all(db, ability).orderBy('receivedOn').limit(1).executeTakeFirst())?.receivedOn
}

export const selectUnwithdrawnGifts = (db: Reader) =>
  db.selectFrom('gift').selectAll().where('state', '!=', 'withdrawn')

export const listFiscalYearGifts = (db: Reader, provinceId: string, fiscalYear: number) =>
  selectUnwithdrawnGifts(db)
    .where('unitId', '=', provinceId)
    .where((where) => where.between('receivedOn', fiscalYearStart(fiscalYear), fiscalYearEnd(fiscalYear)))
    .execute()

/** Whether a gift's latest ruling was recorded from paper. Only the audit trail stores this. */
export async function isGiftRuledOnPaper(db: Reader, id: string): Promise<boolean> {
  const onPaper = 'integrity.gift.decided-on-paper'
  const latest = await db
    .selectFrom('event')
    .select('type')
    .where((where) => where.and({subject: giftSubject, subjectId: id}))
    .where('type', 'in', ['integrity.gift.decided', onPaper])
    .orderBy('id', 'desc')
    .executeTakeFirst()
  return latest?.type === onPaper
}

/** Loads gifts, each with its reporter's other gifts of the same date, giver and value. Withdrawn gifts are left out. */
export async function loadGiftsWithDuplicates(db: Reader, ids: string[]) {
  const days = db.selectFrom('gift').select('receivedOn').where('id', 'in', ids)
  const rows = await selectUnwithdrawnGifts(db).where('receivedOn', 'in', days).execute()
  const alike = Map.groupBy(rows, ({officialId, accountId, receivedOn, giver, amount}) =>
    [officialId ?? accountId, receivedOn, amount, buildNormalisedSearchText(giver)].join(),
  )
  return [...alike.values()].flatMap((group) =>
    group
      .filter(({id}) => ids.includes(id))
      .map((gift) => ({...gift, duplicateIds: pluckIds(group.filter((other) => other !== gift))})),
  )
}

export const giftById = (db: Reader, id: string) =>
  db.selectFrom('gift').selectAll().where('id', '=', id).executeTakeFirstOrThrow()

export const giftPolicies = entity('giftPolicy', {
  subject: giftPolicySubject,
  event: 'integrity.giftPolicy',
  historyReadBy: 'inspect',
  name: buildNameLookup('giftPolicy', ({fiscalYear}) => `ปีงบประมาณ พ.ศ. ${fiscalYear}`),
  unlogged: ['state', 'signatureId'],
  page: {label: 'giftPolicy.one', messages: 'giftPolicy', href: noGiftPolicyPath},
})

export const giftPolicyById = (db: Reader, id: string): Promise<GiftPolicyTable | undefined> =>
  rowById(db, 'giftPolicy', id)

/** Lists a province's No Gift Policies, newest first. */
export const listGiftPolicies = (db: Reader, provinceId: string): Promise<GiftPolicyTable[]> =>
  db.selectFrom('giftPolicy').selectAll().where('unitId', '=', provinceId).orderBy('id', 'desc').execute()

/**
 * Lists a year's declared No Gift Policies, earliest first. There can be several, because a new governor may declare
 * the policy again.
 */
export const listDeclaredGiftPolicies = (
  db: Reader,
  provinceId: string,
  fiscalYear: number,
): Promise<GiftPolicyTable[]> =>
  db
    .selectFrom('giftPolicy')
    .selectAll()
    .where((where) => where.and({unitId: provinceId, fiscalYear, state: 'declared'}))
    .orderBy('declaredOn')
    .orderBy('id')
    .execute()

/** The day on which the No Gift Policy of a year was first signed. */
export const findGiftPolicyDeclarationDate = async (
  db: Reader,
  provinceId: string,
  fiscalYear: number,
): Promise<Day | null> => (await listDeclaredGiftPolicies(db, provinceId, fiscalYear))[0]?.declaredOn ?? null
