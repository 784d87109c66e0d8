// The docket panel that points out where an accused's personnel file needs attention: a suspension in force, or an
// absence with no case recorded. A docket changes the file only through orders.
import {listAbsenteesWithoutCase, officialPath} from '#modules/personnel'
import {newStepPath} from '../docket/docket.ts'
import type {DocketSection} from '../docket/section.ts'
import {listStepsIncludingEarlierProceedings} from '../docket/state.ts'
import {findSuspensionInForce} from './case-status.ts'
import {mustEndSuspension} from './suspension.ts'

export const personnelFileNoticesSection: DocketSection = async ({deps, opened, t}) => {
  if (!opened.allowed.edit) return null
  const {id, category} = opened.docket
  // For a case about absence from work, suggest noting the case in the personnel file only after a document has been
  // served on the accused. The accused could otherwise learn of the case early by reading their own file.
  const served = opened.accused.flatMap((who) =>
    category === 'absence' &&
    listStepsIncludingEarlierProceedings({...opened, who}, 'order-served', 'charge-served').length > 0
      ? (who.officialId ?? [])
      : [],
  )
  const absent = await listAbsenteesWithoutCase(deps.db, served)
  const notices = opened.accused.flatMap((who) => {
    const whose = {...opened, who}
    const {name, officialId} = who
    const notice = (what: string, href: string, tone = 'attention') => ({
      tone,
      title: t(`penalty.notice.${what}`, {name, day: findSuspensionInForce(whose)?.onDay ?? ''}),
      text: null,
      items: [{text: t(what === 'absent' ? 'penalty.notice.noteCase' : 'docket.step.brought-back'), href}],
    })
    const back = newStepPath(id, 'brought-back', who.id)
    return [
      ...(findSuspensionInForce(whose)
        ? [mustEndSuspension(whose) ? notice('overdue', back) : notice('away', back, 'info')]
        : []),
      ...(officialId && absent.includes(officialId)
        ? [notice('absent', `${officialPath(officialId)}/correction`)]
        : []),
    ]
  })
  return notices.length > 0 ? {view: 'integrity/penalty/_notices', model: {notices}} : null
}
