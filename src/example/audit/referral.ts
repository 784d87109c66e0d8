import type {Deps} from '#core'
import {engagements} from '#modules/audit/fieldwork/engagement/engagement.store.ts'
import {addReferral} from '#modules/audit/follow-up/referral/referral.actions.ts'
import {addDays} from '#thai'
import {actingOn} from '../acting.ts'

/** The audit that is in the field gets an outside expert. */
export async function expert(deps: Deps): Promise<void> {
  await actingOn(deps, deps.clock.today())('chief-auditor', async (tx) => {
    for (const {id} of await engagements.all(tx.db, tx.ability).where('state', '=', 'fieldwork').execute())
      await addReferral(tx, id, {
        kind: 'expert',
        particulars:
          'ผู้เชี่ยวชาญด้านราคากลาง ประสบการณ์ไม่น้อยกว่า 5 ปี สอบทานราคาของรายการที่สุ่มตรวจ 3 วันทำการ และส่งรายงานความเห็น 1 ฉบับ',
        arisesOn: addDays(tx.today, 7),
        settledOn: tx.today,
        letter: 'มห 0017.6/131',
      })
  })
}
