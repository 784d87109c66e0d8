// The report of an engagement: its forms, and how it discloses the review of the work.
import {z} from 'zod'
import {optionalText, optionalThaiDate, requiredText} from '#web/fields'
import {engagementPath} from '../engagement/engagement.ts'
import type {EngagementFile} from '../engagement/read-engagement.ts'
import type {SignOffTable} from '../engagement/tables.ts'

export const reportMatter = 'engagement-report'

export const reportPath = (engagementId: string): string => `${engagementPath(engagementId)}/report`

const version = z.coerce.number().int().catch(0)

export const reportText = z.object({summary: requiredText(12_000), rating: optionalText(60), version})
export const reportOrder = z.object({
  agencyId: requiredText(26),
  what: requiredText(4000),
  byWhen: optionalThaiDate(),
})

export type ReportText = z.output<typeof reportText>
export type ReportOrder = z.output<typeof reportOrder>

/** The latest review of each thing that was signed. */
const latestReviews = (signOffs: readonly SignOffTable[]): SignOffTable[] => {
  const latest = new Map<string, SignOffTable>()
  for (const each of signOffs) if (each.role === 'reviewer') latest.set(`${each.subject} ${each.subjectId}`, each)
  return [...latest.values()]
}

/**
 * How the work was reviewed if no other auditor of the unit could do it: by a peer from outside, or in a second look by
 * the preparer himself. Thai text for the report. Null if colleagues reviewed everything.
 */
export function disclosureOf({signOffs}: Pick<EngagementFile, 'signOffs'>): string | null {
  const reviews = latestReviews(signOffs)
  const said = (['peer', 'second-look'] as const).flatMap((way) => {
    const some = reviews.filter((each) => each.way === way)
    if (some.length === 0) return []
    const papers = some.filter(({subject}) => subject === 'paper').length
    const things = [
      ...(some.length > papers ? ['แนวการตรวจสอบ'] : []),
      ...(papers > 0 ? [`กระดาษทำการ ${papers} ฉบับ`] : []),
    ].join('และ')
    const names = [...new Set(some.map(({name}) => name))].join(', ')
    return [
      way === 'peer'
        ? `${things}สอบทานโดยผู้ตรวจสอบภายในจากหน่วยงานอื่น (${names})`
        : `${things}สอบทานโดยผู้จัดทำทบทวนซ้ำด้วยตนเองตามแบบตรวจรายการหลังเว้นระยะเวลา (${names}) เนื่องจากไม่มีผู้ตรวจสอบภายในคนอื่นที่สอบทานได้`,
    ]
  })
  return said.length > 0 ? `การเปิดเผยวิธีสอบทาน: ${said.join(' และ')}` : null
}
