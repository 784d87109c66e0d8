// The published names as a sheet of paper.

import {directoryOn} from '#modules/personnel'
import {type DocumentTemplate, unarchivedIn} from '#services/documents'
import {formatNumber} from '#thai'
import {roundById} from '../../round/round.store.ts'
import {honoursSheet} from './honours.page.ts'
import {countUntold, honouredNames, honoursOf} from './honours.store.ts'
import {publishedGrades} from './honours.ts'

/** Its record is the round. */
export const honoursList: DocumentTemplate = {
  name: 'appraisal-honours',
  view: 'performance/calibration/honours-print',
  async draw(_deps, db, roundId, on) {
    const round = await roundById(db, roundId)
    const honours = await honoursOf(db, roundId)
    if (!round || !honours) return null
    const names = new Map<string, Awaited<ReturnType<typeof honouredNames>>>()
    for (const grade of publishedGrades)
      names.set(grade, await honouredNames(db, {roundId, grade, after: null, limit: null}))
    const sheet = honoursSheet({round, honours, directory: await directoryOn(db, on)}, names)
    const count = await countUntold(db, roundId)
    const untold = count > 0 ? `ทั้งนี้ ไม่รวมผู้ที่ยังไม่ได้รับแจ้งผลการประเมิน ${formatNumber(count)} คน` : null
    return {model: {...sheet, untold}, named: []}
  },
  unkept: unarchivedIn('appraisal-honours', 'appraisalHonours', 'publishedOn', {}, 'roundId'),
}
