// Seeds the centre's fieldwork: mobile service days in every status, and site visits for some open cases.
import {type Caller, type Deps, type Tx, transact} from '#core'
import {recordVisit} from '#modules/damrongtham/field/visit.actions.ts'
import {formatMatterLocation} from '#modules/damrongtham/matter/matter.page.ts'
import {matters} from '#modules/damrongtham/matter/matter.store.ts'
import {
  cancelOuting,
  linkMatterToOuting,
  planOuting,
  postponeOuting,
  recordOutingResults,
} from '#modules/damrongtham/mobile/outing.actions.ts'
import {deriveServiceFormKey} from '#modules/damrongtham/mobile/outing.ts'
import {addDays} from '#thai'
import {fieldText as text} from './texts/index.ts'

const noPictures = {files: [], remove: []}

const plan = [
  [-140, 'ดงหลวง กกตูม', text.villages.kokTum],
  [-63, 'คำชะอี บ้านค้อ', text.villages.banKho],
  [-35, 'หว้านใหญ่ ป่งขาม', text.villages.pongKham],
  [-7, 'ดอนตาล ป่าไร่', text.villages.paRai],
  [14, 'หนองสูง ภูวง', text.villages.phuWong],
  [42, 'นิคมคำสร้อย นาอุดม', text.villages.naUdom],
] as const

async function outingsDemo(tx: Tx, unitId: string): Promise<void> {
  const officers = text.outing.officers(tx.actor.name)
  const version = 1
  for (const [days, place, villages] of plan) {
    const onDay = addDays(tx.today, days)
    const id = await planOuting(tx, unitId, {onDay, place, villages, officers})
    if (days === -35) await cancelOuting(tx, id, {version, why: text.outing.cancellation})
    else if (days === 14)
      await postponeOuting(tx, id, {version, onDay: addDays(tx.today, 21), why: text.outing.postponement})
    else if (days < 0) {
      const counts = {ให้คำปรึกษากฎหมาย: 12, ทะเบียนและบัตร: 20 - days / 7, สุขภาพ: 45}
      const served = Object.entries(counts).map(([service, count]) => ({key: deriveServiceFormKey(service), count}))
      await recordOutingResults(tx, id, {version, people: 70 - days / 7, served, remarks: null, ...noPictures})
    }
  }
}

/** Seeds the mobile service day on which a recent case was received. Its report is still outstanding. */
async function lastOutingDemo(tx: Tx, unitId: string): Promise<void> {
  const earlier = matters.all(tx.db, tx.ability).where('receivedOn', '<', tx.today)
  const matter = await earlier.where('subdistrict', 'is not', null).orderBy('id', 'desc').executeTakeFirstOrThrow()
  const mobile = await planOuting(tx, unitId, {
    onDay: matter.receivedOn,
    place: `${matter.district} ${matter.subdistrict}`,
    villages: text.villages.named(matter.subdistrict ?? '', matter.spot ?? '').trim(),
    officers: tx.actor.name,
  })
  await matters.change(tx, matter, {channel: 'ลงพื้นที่/หน่วยเคลื่อนที่เร็ว'})
  await linkMatterToOuting(tx, matter, {mobile})
}

export const seedMobileServiceAndSiteVisits = (deps: Deps, officer: Caller, unitId: string): Promise<void> =>
  transact(deps, officer, async (tx) => {
    await outingsDemo(tx, unitId)
    await lastOutingDemo(tx, unitId)
    const open = matters.all(tx.db, tx.ability).where('state', 'in', ['new', 'ours', 'sent'])
    for (const matter of await open.where('topic', '=', 'ที่ทำกิน').orderBy('id', 'desc').limit(2).execute()) {
      const input = {
        visitedOn: tx.today,
        coordinates: null,
        place: formatMatterLocation(matter),
        visitors: text.visit.visitors(tx.actor.name),
        found: text.visit.found,
      }
      await recordVisit(tx, deps, matter.id, {...input, ...noPictures})
    }
  })
