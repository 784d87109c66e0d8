import {randomBytes} from 'node:crypto'
import {join} from 'node:path'
import {mock} from 'node:test'
import test from 'ava'
import * as fc from 'fast-check'
import {eventMac, hashPayload, openDatabase, serialiseEvent, transact} from '#core'
import {clearRestoreInProgressFlag, setRestoreInProgressFlag} from '#core/db/migration-lease.ts'
import {newId} from '#lib'
import {restoreBackup} from '#services/backup'
import {makeBackup} from '#services/backup/backup.ts'
import {wipeEventPayloads} from '#services/disposal'
import {
  getPrintableTrailSeal,
  parseSealReference,
  retireSigningKeys,
  sealTrail,
  serialiseTrailSeal,
  verifyTrail,
} from '#services/seals'
import {buildSealLeaf, calculateEventsMerkleRoot} from '#services/seals/leaves.ts'
import {merkleRoot} from '#services/seals/merkle.ts'
import {sealEventsUntil, sealLateCommittedEvents, startPeriodicSealing} from '#services/seals/seal.actions.ts'
import {findNewestTrailSeal} from '#services/seals/seal.store.ts'
import {formatShortTrailSeal, noPreviousSealHash, sealHash, signSeal} from '#services/seals/seal.ts'
import {testDeps} from '../../support/app.ts'
import {consoleCaller} from '../../support/console.ts'
import {onceOf} from '../../support/database.ts'
import {tempFolder} from '../../support/system/folder.ts'
import {createSealedTrail, dropTrailTriggers, recordTestEvents} from './support.ts'

const once = onceOf(test)
const keysOf = (bytes: Buffer) => ({field: bytes, index: bytes, file: bytes})
const earlyId = '01AAAAAAAAAAAAAAAAAAAAAAAA'
const early = {id: earlyId, at: '2016-01-01T00:00:00.000Z', payloadHash: null}

test('sealing the audit trail concurrently produces one valid chain of signed checkpoints, which the database refuses to delete', async (t) => {
  const deps = await testDeps(t, {modules: []})
  t.like(await sealTrail(deps), {number: 1, events: 0})
  await recordTestEvents(deps, 2100)
  t.like(await verifyTrail(deps), {ok: true, events: 2100, sealedEvents: 0})
  await Promise.all([sealTrail(deps), sealTrail(deps), sealTrail(deps)])
  t.like(await verifyTrail(deps), {ok: true, events: 2100, sealedEvents: 2100, seals: 4})
  await t.throwsAsync(deps.db.deleteFrom('trailSeal').execute(), {message: /append-only/})
})

once('verification reports a change to any column of any sealed event', async (t) => {
  const {deps, events, alter, problems} = await createSealedTrail(t)
  await dropTrailTriggers(deps)
  for (const [at, event] of events.entries())
    for (const column of Object.keys(event).filter((name) => name !== 'id')) {
      await alter(at, {[column]: column === 'payloadHash' ? noPreviousSealHash : earlyId})
      t.true((await problems()).includes(`altered ${at}`), column)
      await alter(at, event)
    }
  t.deepEqual(await problems(), [])
})

once(
  'verification reports removed, inserted and reordered events, and an altered payload with a recomputed hash',
  async (t) => {
    const {deps, events, ids, alter, remove, problems} = await createSealedTrail(t)
    await dropTrailTriggers(deps)
    await deps.db
      .insertInto('event')
      .values({...events[0]!, ...early})
      .execute()
    await deps.db.updateTable('eventPayload').set({salt: 's', body: '{}'}).where('eventId', '=', ids[2]!).execute()
    await alter(2, {payloadHash: hashPayload('s', '{}')})
    await alter(6, {...events[7], id: ids[6]})
    await alter(7, {...events[6], id: ids[7]})
    await remove(14)
    await sealTrail(deps)
    t.deepEqual(await problems(), [
      `inserted ${earlyId}`,
      'altered 2',
      'payload-changed 6',
      'payload-changed 7',
      'reordered 6',
      'reordered 7',
      'removed 14',
    ])
  },
)

once(
  'verification identifies tampered events even if the seals’ roots, chain and signatures were recreated with another key',
  async (t) => {
    const {deps, alter, remove, problems} = await createSealedTrail(t)
    const {db} = deps
    await dropTrailTriggers(deps)
    await alter(6, {actor: 'คนอื่น'})
    await remove(12)
    const forger = keysOf(randomBytes(32))
    const leaves = (await db.selectFrom('event').selectAll().orderBy('id').execute()).map(buildSealLeaf)
    let previous = noPreviousSealHash
    for (const row of await db.selectFrom('trailSeal').selectAll().orderBy('number').execute()) {
      const seal = signSeal(forger, {...row, previous, root: calculateEventsMerkleRoot(leaves.splice(0, 5))})
      await db.updateTable('trailSeal').set(seal).where('number', '=', row.number).execute()
      previous = sealHash(seal)
    }
    t.deepEqual(await problems(), [
      'seal-unknown 3',
      'seal-unsigned 1',
      'seal-unsigned 2',
      'altered 6',
      'seal-unsigned 3',
      'removed 12',
    ])
  },
)

once(
  'if all seals are deleted and the trail is sealed again, only an externally kept seal reveals the deletion',
  async (t) => {
    const {deps, alter, remove, problems} = await createSealedTrail(t)
    await dropTrailTriggers(deps)
    await alter(0, {actor: 'คนอื่น'})
    await alter(6, {actor: 'คนอื่น', mac: null})
    await remove(12)
    await deps.db.deleteFrom('trailSeal').execute()
    await sealTrail(deps)
    t.deepEqual(await problems(), ['seal-unknown 3', 'forged 0', 'forged 6'])
  },
)

once('verification reports a seal that is altered, missing or has corrupted Merkle leaves', async (t) => {
  const {deps, remove, problems} = await createSealedTrail(t)
  await dropTrailTriggers(deps)
  const change = (number: number, values: object) =>
    deps.db.updateTable('trailSeal').set(values).where('number', '=', number).execute()
  await change(1, {sealedAt: early.at})
  await change(3, {leaves: Buffer.alloc(3), lateIds: '{'})
  await remove(12)
  t.deepEqual(await problems(), ['seal-unsigned 1', 'seal-unchained 2', 'seal-differs 3'])
  await deps.db.deleteFrom('trailSeal').where('number', '=', 1).execute()
  t.deepEqual(await problems(), ['seal-unchained 2', 'seal-differs 3'])
})

test('an audit trail event that commits after later events were sealed is not reported as forged, and is covered by an additional seal', async (t) => {
  const {deps, events, against} = await createSealedTrail(t)
  const event = {...events[0]!, ...early}
  await deps.db
    .insertInto('event')
    .values({...event, mac: eventMac(deps.keys, earlyId, serialiseEvent(event))})
    .execute()
  t.like(await verifyTrail(deps, {against}), {ok: true, late: [earlyId]})
  await Promise.all([sealLateCommittedEvents(deps, [earlyId]), sealLateCommittedEvents(deps, [earlyId])])
  await recordTestEvents(deps, 1)
  await sealTrail(deps)
  const found = await verifyTrail(deps, {against})
  t.like(found, {ok: true, events: 17, sealedEvents: 17, seals: 5, sealedLate: [earlyId]})
  t.deepEqual(found.late, [])
})

once('tampering with a seal’s unsigned columns neither hides a forgery nor aborts verification', async (t) => {
  const {deps, events, alter, problems} = await createSealedTrail(t)
  await dropTrailTriggers(deps)
  await deps.db
    .insertInto('event')
    .values({...events[0]!, ...early, mac: null})
    .execute()
  await sealLateCommittedEvents(deps, [earlyId])
  t.deepEqual(await problems(), [`forged ${earlyId}`])
  const lateIds = JSON.stringify(Array.from({length: 40_000}, newId))
  await deps.db.updateTable('trailSeal').set({lateIds}).where('number', '=', 1).execute()
  await deps.db.updateTable('trailSeal').set({lastEventId: 'Z'}).where('number', '=', 3).execute()
  await alter(6, {address: '\x01'})
  t.deepEqual(await problems(), ['seal-differs 1', 'altered 6', 'seal-differs 3', `forged ${earlyId}`])
})

test('verification reports an inserted event whose id sorts before all others', async (t) => {
  const {deps, events, problems} = await createSealedTrail(t)
  const id = `\t${earlyId.slice(1)}`
  await deps.db
    .insertInto('event')
    .values({...events[0]!, ...early, id})
    .execute()
  t.true((await problems()).includes(`inserted ${id}`))
})

test('authorised erasure of an event’s data passes audit trail verification, and a forged erasure is reported both before and after sealing', async (t) => {
  const {deps, events, ids, problems} = await createSealedTrail(t)
  await transact(deps, await consoleCaller(deps), (tx) => wipeEventPayloads(tx, ids.slice(0, 2)))
  t.deepEqual(await problems(), [])
  const disposal = {id: newId(), type: 'trail.payload.disposed', subject: 'Event', subjectId: ids[3]!}
  await deps.db
    .insertInto('event')
    .values({...events[0]!, ...disposal, payloadHash: null, mac: null})
    .execute()
  await deps.db.deleteFrom('eventPayload').where('eventId', '=', disposal.subjectId).execute()
  t.deepEqual(await problems(), [`forged ${disposal.id}`])
  await sealTrail(deps)
  t.deepEqual(await problems(), [`forged ${disposal.id}`])
})

test('seals still verify after a backup of either database engine is restored into SQLite', async (t) => {
  const {deps, against} = await createSealedTrail(t)
  const folder = tempFolder(t)
  const db = openDatabase(`sqlite:${join(folder, 'moved.db')}`)
  t.teardown(() => db.destroy())
  await restoreBackup(db, deps.keys, (await makeBackup(deps, join(folder, 'backup'))).file)
  t.like(await verifyTrail({...deps, db}, {against}), {ok: true, sealedEvents: 15})
})

test('after lost keys are replaced, older audit trail seals pass verification once the key change is recorded with the new keys', async (t) => {
  const {deps, problems} = await createSealedTrail(t)
  const renewed = {...deps, keys: keysOf(randomBytes(32))}
  const caller = await consoleCaller(deps)
  await transact(deps, caller, (tx) => retireSigningKeys(tx, renewed))
  t.true((await problems(renewed)).includes('seal-unsigned 1'), 'an event without the new MAC vouches for nothing')
  await transact(renewed, caller, (tx) => retireSigningKeys(tx, renewed))
  await sealTrail(renewed)
  t.deepEqual(await problems(renewed), [])
})

test('no seal is created while a restore is in progress', async (t) => {
  const deps = await testDeps(t, {modules: []})
  await recordTestEvents(deps, 1)
  await setRestoreInProgressFlag(deps.db)
  await sealEventsUntil(deps, Date.now())
  await clearRestoreInProgressFlag(deps.db)
  t.is(await findNewestTrailSeal(deps.db), undefined)
})

test('a document always cites the first audit trail seal that covers it, even after newer seals are created', async (t) => {
  const {deps} = await createSealedTrail(t)
  const paperId = newId()
  await recordTestEvents(deps, 1)
  const line = String(await getPrintableTrailSeal(deps, paperId))
  await recordTestEvents(deps, 1)
  await sealTrail(deps)
  t.regex(line, /^mukda-seal 4( [\da-f]{8}){8}$/)
  t.is(await getPrintableTrailSeal(deps, paperId), line)
  const last = await deps.db
    .selectFrom('event')
    .select('id')
    .where('id', '>', paperId)
    .orderBy('id')
    .executeTakeFirstOrThrow()
  t.is(await getPrintableTrailSeal(deps, last.id), line, 'so does the last event of that seal')
})

once('a running server seals the trail periodically', async (t) => {
  const deps = await testDeps(t, {modules: []})
  await deps.db
    .insertInto('event')
    .values({...early, actor: 'x', type: 'test', subject: 'Mark', subjectId: '1'})
    .execute()
  await recordTestEvents(deps, 1)
  mock.timers.enable({apis: ['setTimeout']})
  t.teardown(startPeriodicSealing(deps))
  mock.timers.tick(30_000)
  mock.timers.reset()
  while (!(await findNewestTrailSeal(deps.db))) await new Promise(setImmediate)
  t.like(await findNewestTrailSeal(deps.db), {events: 1}, 'the newest event waits for the next time')
})

once(
  'the Merkle root matches the RFC 6962 test vectors and the standalone verifier’s top-down calculation',
  async (t) => {
    const {treeHash} = await import(new URL('../../../bin/verify-trail.mjs', import.meta.url).href)
    t.is(merkleRoot(['']), '6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d')
    t.is(merkleRoot(['', '\x00', '\x10']), 'aeb6bcfe274b70a14fb067a5e5578264db0fa9b51af5e0ba159158f329e06e77')
    for (let length = 0; length < 70; length++) {
      const entries = Array.from({length}, (_, at) => String(at))
      t.is(merkleRoot(entries), treeHash(entries).toString('hex'))
    }
  },
)

const fixedKeys = keysOf(Buffer.alloc(32, 7))
const fixedEvent = {
  ...early,
  accountId: null,
  actor: 'สุดา',
  actingFor: '',
  type: 't',
  subject: 'S',
  subjectId: '1',
  unitId: 'u',
  address: '::1',
  requestId: 'r',
}
const root = calculateEventsMerkleRoot([
  buildSealLeaf({...fixedEvent, mac: eventMac(fixedKeys, earlyId, serialiseEvent(fixedEvent))}),
])
const fixed = signSeal(fixedKeys, {
  number: 12,
  events: 1,
  sealedAt: early.at,
  since: early.at,
  root,
  previous: noPreviousSealHash,
})

once('the seal format is stable: a fixed seal always has the same hash', (t) => {
  t.is(sealHash(fixed), 'f3820b8908dd7da1876c9cc269d9a8727e7c52895604967be3755f1253733296')
})

once(
  'a seal is parsed however an email client wraps or quotes it, but does not match if a character differs',
  async (t) => {
    const reference = {number: 12, hash: sealHash(fixed)}
    const text = serialiseTrailSeal(fixed)
    for (const form of [
      formatShortTrailSeal(fixed).toUpperCase(),
      `\uFEFF${text}`,
      Buffer.from(text, 'utf16le').toString(),
    ])
      t.deepEqual(parseSealReference(form), reference)
    for (const form of [
      '',
      formatShortTrailSeal(fixed).slice(0, -1),
      `${formatShortTrailSeal(fixed)}0`,
      text.slice(0, -2),
      text + ' '.repeat(20_000),
    ])
      t.is(parseSealReference(form), null)
    await fc.assert(
      fc.property(fc.nat(text.length - 2), (at) => {
        t.deepEqual(parseSealReference(`เรียน\r\n> ${text.slice(0, at)}\r\n> ${text.slice(at)}ขอบคุณ`), reference)
        t.notDeepEqual(
          parseSealReference(`${text.slice(0, at)}${text[at] === '9' ? '8' : '9'}${text.slice(at + 1)}`),
          reference,
        )
      }),
    )
  },
)
