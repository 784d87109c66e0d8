// The traffic log: who requested which page, when, and from where.

import {canSome, type Module} from '#core'
import type {RuleSubject} from '#core/rules'
import {daysBetween} from '#thai'
import {flushTrafficLog, startTrafficWriter} from './recorder.ts'
import {purgeExpiredTraffic} from './traffic.actions.ts'
import {findGaplessLogStartDate, findTrafficLog, trafficLogs} from './traffic.store.ts'
import {trafficLogSubject, trafficPath, wallClockDate} from './traffic.ts'

const label = {th: 'ข้อมูลจราจรทางคอมพิวเตอร์', en: 'traffic log'}

const logRuleSubject: RuleSubject = {
  subject: {
    name: 'traffic-log',
    label,
    facts: {
      oldestKeptDays: {type: 'int', label: {th: 'จำนวนวันที่เก็บย้อนหลังไว้ครบ', en: 'days that are kept whole'}},
      loggedDays: {type: 'int', label: {th: 'จำนวนวันตั้งแต่เริ่มบันทึก', en: 'days since it was begun'}},
    },
  },
  record: trafficLogSubject,
  keeper: 'privacy-officer',
  // No form can restore lost log entries, so the link leads to the page where the administrator exports the remaining
  // entries.
  mend: (_id, _fact, {caller}) => ({
    href: trafficPath,
    isAllowed: canSome(caller.ability, 'take', trafficLogSubject),
    role: 'administrator',
  }),
  async facts({db, clock}, which, on = null) {
    const log = await findTrafficLog(db)
    const today = wallClockDate(clock)
    // The compliance rules can check the traffic log only as of today, because the log's contents on any other date are
    // unknown.
    if (
      !log ||
      (on !== null && on !== clock.today()) ||
      !('ids' in which ? which.ids.includes(log.id) : log.id > (which.after ?? ''))
    )
      return []
    const since = (day: string) => Math.max(0, daysBetween(day, today))
    const facts = {oldestKeptDays: since(await findGaplessLogStartDate(db, log, today)), loggedDays: since(log.beganOn)}
    return [{id: log.id, unitId: log.unitId, label: label.th, facts}]
  },
}

const purgeJob = 'traffic.forget'

export const traffic: Module = {
  name: 'traffic',
  pages: {under: ['traffic'], read: async () => (await import('./traffic.routes.ts')).trafficRoutes},
  records: trafficLogs.record,
  ruleSubjects: [logRuleSubject],
  jobs: {[purgeJob]: purgeExpiredTraffic},
  nav: [
    {
      label: 'traffic.title',
      href: trafficPath,
      group: 'office',
      order: 11,
      shows: (ability) => canSome(ability, 'take', trafficLogSubject),
    },
  ],
  start: async (deps) => startTrafficWriter(deps),
  stop: flushTrafficLog,
}
