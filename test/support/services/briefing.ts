import {type BriefingContribution, literalMessage} from '#services/briefing'
import {briefingSections} from '#services/briefing/briefing.ts'

export const buildBriefingContribution = (
  part: BriefingContribution['part'],
  texts: string[],
): BriefingContribution => ({
  part,
  count: texts.length,
  list: 'monday.list.papers',
  href: '/',
  lines: texts.map((text) => ({
    text: literalMessage(text),
    note: {key: 'monday.since', values: {day: '2027-04-28'}},
    href: '/',
  })),
})

export const fullBriefingContributions = briefingSections.map((part, at) =>
  buildBriefingContribution(part, Array(at < 2 ? 5 : 4).fill('สั้น')),
)
