// The docket panels that show the disciplinary authority over each accused, and warn that a case involves the governor.

import type {Translate} from '#core'
import {callout, fact} from '#web'
import {isFinalDocketState, newStepPath} from '../docket/docket.ts'
import type {AuthorisedDossier} from '../docket/lock.ts'
import type {DocketSection} from '../docket/section.ts'
import {
  deriveProceedingsState,
  isAwaitingScreening,
  isUndecidedCase,
  listStepsIncludingEarlierProceedings,
} from '../docket/state.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {findGovernorSubstitute, formatDisciplinaryAuthority, governorSuperiorTitle} from './commander.ts'
import {findDisciplinaryAuthority, findJointInquiryAuthority, findReportingAuthority} from './power.ts'

function buildAuthorityRow(opened: AuthorisedDossier, who: AccusedTable, t: Translate) {
  const {holder, missing, clause, subcommittee} = findDisciplinaryAuthority(who)
  const isOpen = !isFinalDocketState(deriveProceedingsState({...opened, who}))
  const wanted = holder === null || (opened.accused.length > 1 && findJointInquiryAuthority(opened).across === null)
  const note = missing
    ? t(`power.missing.${missing}`)
    : holder === 'outside-act'
      ? t('power.outsideAct', {kind: who.personnelType ?? ''})
      : t('power.clause', {section: 57, clause: clause ?? ''})
  return {
    id: who.id,
    name: opened.accused.length > 1 ? who.name : null,
    holder,
    facts: [
      fact(t('power.commander'), formatDisciplinaryAuthority(who, t), {note}),
      ...(subcommittee ? [fact(t('power.decides'), t(`power.subcommittee.${subcommittee}`))] : []),
    ],
    state: wanted && isOpen && opened.allowed.edit ? newStepPath(opened.docket.id, 'post-stated', who.id) : null,
  }
}

/**
 * Builds the row that shows which authority appoints a joint inquiry into several accused. It considers only the
 * accused whose cases are still open, including cases passed to another authority.
 */
function jointFacts(opened: AuthorisedDossier, t: Translate) {
  const accused = opened.accused.filter((who) => {
    const state = deriveProceedingsState({...opened, who})
    return isAwaitingScreening(state) || isUndecidedCase(state) || state === 'to-send-on' || state === 'handed-over'
  })
  const {across, appointer, clause} = findJointInquiryAuthority({accused})
  if (across === 'one') return []
  const why = [t(`power.across.${across ?? 'unknown'}`), clause && t('power.clause', {section: 94, clause})]
  return [fact(t('power.joint'), t(`power.holder.${appointer ?? 'unknown'}`), {note: why.filter(Boolean).join(' · ')})]
}

function sharedFacts(opened: AuthorisedDossier, t: Translate) {
  const superior = findReportingAuthority(
    opened,
    listStepsIncludingEarlierProceedings({...opened, who: null}, 'resolved').at(-1)?.details.by,
  )
  const reported = fact(t('power.reported'), t(`power.superior.${superior ?? 'unknown'}`), {
    note: t('power.reportedBy'),
  })
  const isOurs = opened.accused.some((who) => findDisciplinaryAuthority(who).holder === 'governor')
  return [...jointFacts(opened, t), ...(isOurs ? [reported] : [])]
}

export const disciplinaryAuthoritySection: DocketSection = async ({opened, t}) =>
  opened.docket.kind === 'complaint' && opened.accused.length > 0 && opened.docket.state !== 'joined'
    ? {
        view: 'integrity/power/_panel',
        model: {people: opened.accused.map((who) => buildAuthorityRow(opened, who, t)), facts: sharedFacts(opened, t)},
      }
    : null

export const governorInvolvedSection: DocketSection = async ({deps, opened, t}) => {
  if (opened.docket.kind !== 'complaint' || isFinalDocketState(opened.docket.state)) return null
  const signer = await findGovernorSubstitute({...opened, db: deps.db, deps})
  if (!signer) return null
  const text = t('power.governor.text', {to: governorSuperiorTitle, signer: t(`docket.desk.${signer}`)})
  return {view: 'partials/callout', model: callout('attention', t('power.governor.title'), text)}
}
