// Seeds a follow-up round that is under way. One agency has replied, one has replied in part and was reminded, and the
// reminder to the third is still a draft.

import type {Deps, Tx} from '#core'
import {orNotFound, pluckIds} from '#lib'
import {recordAgencyReply} from '#modules/audit/follow-up/agency-reply/agency-reply.actions.ts'
import {sendFollowUpLetters} from '#modules/audit/follow-up/round/letter.actions.ts'
import {
  draftReminders,
  listAgenciesToAsk,
  lockOpenRound,
  startFollowUpRound,
} from '#modules/audit/follow-up/round/round.actions.ts'
import {proposeQuarter} from '#modules/audit/follow-up/round/round.ts'
import {findEarliestLetterDate} from '#modules/audit/from-paper/letter.actions.ts'
import {listOpenAuditUnits} from '#modules/audit/planning/auditor/auditor.store.ts'
import {loadActorByUsername} from '#services/accounts'
import {addDays} from '#thai'
import {createBackdatedRunner} from '../acting.ts'
import {respondentsByAgency} from './auditors.ts'
import {otherFindingsText} from './texts/index.ts'

const works = 'สำนักงานโยธาธิการและผังเมืองจังหวัดมุกดาหาร'
const health = 'สำนักงานสาธารณสุขจังหวัดมุกดาหาร'
const environment = 'สำนักงานทรัพยากรธรรมชาติและสิ่งแวดล้อมจังหวัดมุกดาหาร'

export async function seedFollowUpRound(deps: Deps): Promise<void> {
  const today = deps.clock.today()
  const daysAgo = <Result>(days: number, act: (tx: Tx, then: Deps) => Promise<Result>) =>
    createBackdatedRunner(deps, addDays(today, -days))('chief-auditor', act)
  const id = await daysAgo(28, async (tx, then) => {
    const unitId = orNotFound((await listOpenAuditUnits(tx.db))[0]).id
    const agencies = await listAgenciesToAsk(tx.db, unitId, tx.today)
    const agencyIds = pluckIds(agencies.filter(({name}) => [works, health, environment].includes(name)))
    const input = {...proposeQuarter(today, []), dueOn: addDays(today, -7), agencyIds}
    const roundId = await startFollowUpRound(tx, unitId, input)
    const {unsent} = await lockOpenRound(tx, roundId, null)
    await sendFollowUpLetters(tx, then, roundId, pluckIds(unsent), {letter: 'มห 0017.6/1101', sentOn: tx.today})
    return roundId
  })
  async function reply(days: number, agency: string, paperNumber: string, count: number) {
    const {name: signer} = await loadActorByUsername(deps, respondentsByAgency[agency]?.head ?? '')
    await daysAgo(days, async (tx, then) => {
      const row = (await lockOpenRound(tx, id, null)).rows.find(({first}) => first.agencyName === agency)
      const rows = []
      for (const finding of row?.awaited.slice(0, count) ?? [])
        if (finding.state !== 'issued' && (await findEarliestLetterDate(tx.db, finding)) <= tx.today)
          rows.push({key: finding.id, percent: finding.percent ?? 30, words: otherFindingsText.roundReply})
      await recordAgencyReply(tx, then, {doneOn: tx.today, paperNumber, signer, scans: [], rows})
    })
  }
  await reply(12, works, 'มห 0022/58', 2)
  await reply(9, health, 'มห 0033/214', 1)
  await daysAgo(3, async (tx, then) => {
    const letterIds = (await lockOpenRound(tx, id, null)).rows.map(({first}) => first.id)
    await draftReminders(tx, id, {dueOn: addDays(today, 7), letterIds})
    const toHealth = (await lockOpenRound(tx, id, null)).unsent.filter(({agencyName}) => agencyName === health)
    if (toHealth.length > 0)
      await sendFollowUpLetters(tx, then, id, pluckIds(toHealth), {letter: 'มห 0017.6/1120', sentOn: tx.today})
  })
}
