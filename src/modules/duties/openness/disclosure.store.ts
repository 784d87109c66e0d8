import {type Reader, withEvents} from '#core'
import {listDutyItems} from '../duty.store.ts'
import {dutyItemSubject} from '../duty.ts'
import {type DisclosurePart, parseDisclosureSnapshot} from './disclosure.ts'

const itemEventOptions = {subject: dutyItemSubject, of: 'itemId', event: 'duties.item'} as const

export const disclosures = withEvents('disclosure', {
  ...itemEventOptions,
  known: ['edition'],
  unlogged: ['dutyId', 'state', 'title', 'pages', 'content', 'evidenceId'],
})

export const disclosureScores = withEvents('disclosureScore', {...itemEventOptions, unlogged: ['dutyId']})

const summaryColumns = [
  'id',
  'itemId',
  'edition',
  'state',
  'publishedOn',
  'url',
  'evidenceId',
  'pages',
  'withdrawnOn',
  'reason',
] as const

/** Lists the published editions of an item or a duty year, without their content, newest first. */
export const listDisclosures = (db: Reader, by: 'itemId' | 'dutyId', id: string) =>
  db.selectFrom('disclosure').select(summaryColumns).where(by, '=', id).orderBy('edition', 'desc').execute()

export const findLatestDisclosure = (db: Reader, itemId: string) =>
  db.selectFrom('disclosure').selectAll().where('itemId', '=', itemId).orderBy('edition', 'desc').executeTakeFirst()

export const findDisclosure = (db: Reader, itemId: string, id: string) =>
  db.selectFrom('disclosure').selectAll().where('itemId', '=', itemId).where('id', '=', id).executeTakeFirst()

export const listDisclosureScores = (db: Reader, by: 'itemId' | 'dutyId', id: string) =>
  db.selectFrom('disclosureScore').selectAll().where(by, '=', id).execute()

/**
 * Lists the items of a year's public disclosure checklist. Each comes with the latest edition of its disclosure and
 * with its score.
 */
export async function listItemsWithDisclosures(db: Reader, dutyId: string) {
  const [items, editions, scoreRows] = await Promise.all([
    listDutyItems(db, dutyId),
    listDisclosures(db, 'dutyId', dutyId),
    listDisclosureScores(db, 'dutyId', dutyId),
  ])
  const ofItems = Map.groupBy(editions, ({itemId}) => itemId)
  const scored = new Map(scoreRows.map((it) => [it.itemId, it]))
  return items.map((item) => ({item, latest: ofItems.get(item.id)?.[0], score: scored.get(item.id)}))
}

/** Selects a province's current editions, which are the only ones that the public may read. */
const selectPublicEditions = (db: Reader, provinceId: string) =>
  db
    .selectFrom('disclosure')
    .innerJoin('dutyItem', 'dutyItem.id', 'disclosure.itemId')
    .innerJoin('duty', 'duty.id', 'disclosure.dutyId')
    .where('duty.unitId', '=', provinceId)
    .where('disclosure.state', '=', 'standing')

export const listPublishedYears = async (db: Reader, provinceId: string): Promise<number[]> =>
  (
    await selectPublicEditions(db, provinceId)
      .select('duty.fiscalYear')
      .distinct()
      .orderBy('duty.fiscalYear', 'desc')
      .execute()
  ).map(({fiscalYear}) => fiscalYear)

export const listPublishedItems = (db: Reader, provinceId: string, year: number) =>
  selectPublicEditions(db, provinceId)
    .where('duty.fiscalYear', '=', year)
    .select(['disclosure.id', 'disclosure.itemId', 'disclosure.edition', 'disclosure.publishedOn', 'disclosure.url'])
    .select(({fn}) => ['dutyItem.code', fn.coalesce('disclosure.title', 'dutyItem.title').as('title')])
    .orderBy('dutyItem.position')
    .execute()

/**
 * Reads the most recently published snapshot of the generated page `page` for a fiscal year. The disclosures of all
 * checklist items are searched.
 */
export async function loadLatestPublishedPageSnapshot(db: Reader, provinceId: string, page: string, year: number) {
  const editions = await selectPublicEditions(db, provinceId)
    .select('disclosure.content')
    .where('disclosure.pages', 'like', `%"${page}"%`)
    .where('duty.fiscalYear', '>=', year)
    .orderBy('disclosure.id', 'desc')
    .execute()
  const parts = editions.flatMap(({content}): DisclosurePart[] => parseDisclosureSnapshot(content))
  return parts.find(({name, fiscalYear}) => name === page && fiscalYear === year)?.blocks
}

/** Lists the public editions that consist of files, in every year. */
export const listPublicFileEditions = (db: Reader) =>
  db
    .selectFrom('disclosure')
    .select(['id', 'itemId', 'evidenceId'])
    .where('state', '=', 'standing')
    .where('evidenceId', 'is not', null)
    .$narrowType<{evidenceId: string}>()
    .execute()

export const readCurrentDisclosureContents = (db: Reader, by: 'itemId' | 'dutyId', id: string) =>
  db.selectFrom('disclosure').select(['itemId', 'content']).where(by, '=', id).where('state', '=', 'standing').execute()
