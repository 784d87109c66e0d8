import type {Translate} from '#core'
import {engagementPath, isConsulting} from '../fieldwork/engagement/engagement.ts'
import {mayReportFromPaper} from '../fieldwork/engagement/gates.ts'
import type {EngagementFile} from '../fieldwork/engagement/read-engagement.ts'

/** What the head of the unit can record from paper next in an engagement. */
export function fromPaperMenu(file: EngagementFile, t: Translate) {
  const {engagement} = file
  const entry = (name: string, end: string) => [
    {label: t(`auditPaper.${name}.title`), href: `${engagementPath(engagement.id)}/${end}`, icon: 'pencil'},
  ]
  if (engagement.state === 'planned' && !isConsulting(engagement)) return entry('underWay', 'from-paper')
  return mayReportFromPaper(file) ? entry('reported', 'report/from-paper') : []
}
