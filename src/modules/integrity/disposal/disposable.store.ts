// Which dockets can be put on a disposal list, or held by their number. One goes with those that were joined to it.
import {type Ability, inBatches, type Reader} from '#core'
import {type Disposable, type Ended, textsIn} from '#services/disposal'
import type {Day} from '#thai'
import {identityOf} from '../complainant/complainant.ts'
import {docketsFor} from '../docket/access.store.ts'
import {dockets, dossiersOf} from '../docket/docket.store.ts'
import {desks, docketSubject} from '../docket/docket.ts'
import type {Dossier} from '../docket/dossier.ts'
import {suspensionOf} from '../penalty/course.ts'
import {destroyDockets, rowsOf} from './destroy.store.ts'

/**
 * Those on his desk that are closed to nobody who sees lists, holds or the public figures, or will. Nobody is to approve
 * the end of a docket that concerns him, or to find it as a difference in the figures.
 */
function listable(db: Reader, ability: Ability, today: Day) {
  const granted = db
    .selectFrom('roleGrant')
    .select('accountId')
    .where('role', 'in', [...desks, 'privacy-officer', 'auditor'])
    .where('revokedAt', 'is', null)
    .where((where) => where('toDay', 'is', null).or('toDay', '>=', today))
  const mandated = db
    .selectFrom('mandate')
    .select('accountId')
    .where('office', '<>', 'unit-head')
    .where((where) => where('toDay', 'is', null).or('toDay', '>=', today))
    .where((where) => where('endedOn', 'is', null).or('endedOn', '>', today))
  const seeing = db
    .selectFrom('account')
    .where('closedAt', 'is', null)
    .where((where) => where('id', 'in', granted).or('id', 'in', mandated))
  const closed = db
    .selectFrom('docketBar')
    .select('docketId')
    .where('liftedReason', 'is', null)
    .where((where) => where('accountId', 'in', seeing.select('id')).or('officialId', 'in', seeing.select('officialId')))
  return docketsFor(db, ability, 'assign').where('docket.id', 'not in', closed)
}

/** Gives a docket's id followed by those of the dockets that were joined to it, directly or not. */
async function groups(db: Reader) {
  const joined = db.selectFrom('docket').select(['id', 'joinedToId']).where('joinedToId', 'is not', null)
  const to = Map.groupBy(await joined.orderBy('id').execute(), ({joinedToId}) => joinedToId)
  const groupOf = (id: string): string[] => [id, ...(to.get(id) ?? []).flatMap((each) => groupOf(each.id))]
  return groupOf
}

/** No paper waits for a signature, and nobody for the order that ends his suspension. */
const isAtRest = (dossier: Dossier): boolean =>
  dossier.proposed.length === 0 && !dossier.accused.some((who) => suspensionOf({...dossier, who}))

export const disposableDockets: Disposable = {
  subject: docketSubject,
  async ended(db, ability, until, id, today) {
    const groupOf = await groups(db)
    const rows = await listable(db, ability, today)
      .selectAll()
      .where('closedOn', '<=', until)
      .$if(id !== undefined, (query) => query.where('id', 'in', groupOf(id ?? '')))
      .orderBy('id')
      .execute()
    const over = new Map<string, Ended>()
    await inBatches(rows, async (some) => {
      for (const {docket} of (await dossiersOf(db, some)).filter(isAtRest))
        over.set(docket.id, {id: docket.id, reference: docket.reference, endedOn: docket.closedOn ?? until})
    })
    return rows
      .filter((row) => row.joinedToId === null && groupOf(row.id).every((each) => over.has(each)))
      .map((row) => {
        const group = groupOf(row.id).flatMap((each) => over.get(each) ?? [])
        const days = group.map(({endedOn}) => endedOn).sort()
        return {id: row.id, reference: group.map(({reference}) => reference).join(', '), endedOn: days.at(-1) ?? until}
      })
      .sort((one, other) => one.endedOn.localeCompare(other.endedOn))
  },
  async numbered(db, ability, reference, today) {
    const among = listable(db, ability, today).select('id')
    const found = among
      .where('reference', '=', reference.toUpperCase())
      .where((where) => where('joinedToId', 'is', null).or('joinedToId', 'in', among))
    return (await found.executeTakeFirst())?.id
  },
  async contents({db, keys}, requestedIds) {
    const groupOf = await groups(db)
    const {complainants, ...others} = await rowsOf(db, requestedIds.flatMap(groupOf))
    const identities = complainants.map((row) => ({docketId: row.docketId, ...identityOf(keys, row)}))
    const of = Map.groupBy([...identities, ...Object.values(others).flat()], ({docketId}) => docketId)
    return requestedIds.map((id) => {
      const ids = groupOf(id)
      return {id, ids, words: ids.flatMap((each) => of.get(each) ?? []).flatMap(textsIn)}
    })
  },
  takes: {
    kind: 'matter',
    async of(db, ids) {
      const groupOf = await groups(db)
      const ties = await db
        .selectFrom('handover')
        .select(['docketId', 'matterId'])
        .where('cameOn', 'is', null)
        .execute()
      const to = Map.groupBy(ties, ({docketId}) => docketId)
      const mattersOf = (id: string) => (to.get(id) ?? []).map(({matterId}) => matterId)
      return new Map(ids.map((id) => [id, groupOf(id).flatMap(mattersOf)]))
    },
  },
  async lock(tx, id) {
    // first the one that others can still join
    await dockets.locked(tx, id, null)
    for (const joined of (await groups(tx.db))(id).slice(1)) await dockets.locked(tx, joined, null)
  },
  destroy: async (tx, id) => destroyDockets(tx, (await groups(tx.db))(id)),
}
