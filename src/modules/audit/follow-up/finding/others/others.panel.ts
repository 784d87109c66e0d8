// The letter by which another body reported a finding, and the replies to it, on the page of the finding.
import {can, translator} from '#core'
import {listFileViewsByRecord} from '#services/files'
import {daysBetween, formatDay} from '#thai'
import {fact, type PanelLoader} from '#web'
import {auditablePath} from '../../../planning/universe/auditable.ts'
import {findings} from '../finding.store.ts'
import {findingPath} from '../finding.ts'
import {loadFindingDutyPeriods} from '../rule-subject/rule-subject.rounds.ts'
import type {ExternalAuditorReplyTable} from '../tables.ts'
import {findVisibleAuditableArea, listFindingsOfSameLetter, listRepliesToExternalAuditor} from './others.store.ts'
import {
  buildExternalReplyBadge,
  externalFindingsPath,
  externalReplyDueOn,
  externalReplyFileSubject,
  findLastReplyToExternalAuditor,
  isAuditorGeneralDemand,
} from './others.ts'

export const loadExternalFindingLetterPanels: PanelLoader = async (deps, {ability}, {subject, id}, lang) => {
  const {db, clock} = deps
  const row = subject === 'Finding' ? await findings.one(db, ability, id) : undefined
  if (!row || row.engagementId !== null) return []
  const t = translator(lang)
  const sent = await listRepliesToExternalAuditor(db, [id])
  const files = await listFileViewsByRecord(
    deps,
    externalReplyFileSubject,
    sent.map((reply) => reply.id),
    t,
  )
  const about = await findVisibleAuditableArea(db, ability, row.auditableId)
  const works = can(ability, 'follow-up', 'Finding', row)
  const last = findLastReplyToExternalAuditor(sent)
  const day = (of: string | null) => of && formatDay(of, lang, 'long')
  const rounds = isAuditorGeneralDemand(row) ? await loadFindingDutyPeriods(deps, row, 'demandReport') : []
  const today = clock.today()
  const skippedRounds = rounds.flatMap(({key, name, act, dueOn}) =>
    name && !act && dueOn && dueOn < today && dueOn !== externalReplyDueOn(row)
      ? {tone: 'attention', label: t('others.roundSkipped', {number: key, day: dueOn})}
      : [],
  )
  /**
   * Says how many days late a reply to an external auditor was sent, or returns null if it was not late. If the reply
   * is one of a series of periodic reports, its own period's deadline is used.
   */
  function describeLateness(reply: ExternalAuditorReplyTable) {
    const round = reply.roundCountsFrom ? rounds.find(({act}) => act?.id === reply.id) : undefined
    const dueOn = round?.dueOn ?? reply.wasDueOn
    return dueOn !== null && reply.sentOn > dueOn
      ? t('others.sentLate', {days: daysBetween(dueOn, reply.sentOn)})
      : null
  }
  const model = {
    standing: buildExternalReplyBadge(row, last, today, t),
    skippedRounds,
    facts: [
      fact(t('followUp.otherForm.source'), t(`followUp.source.${row.source}`)),
      fact(t('followUp.otherForm.letter'), row.sourceLetter),
      fact(t('followUp.otherForm.issuedOn'), day(row.issuedOn)),
      fact(t('finding.field.receivedOn'), day(row.receivedOn)),
      fact(t('finding.field.auditableId'), about?.name ?? null, {href: about ? auditablePath(about.id) : null}),
    ],
    same: (await listFindingsOfSameLetter(db, row)).map((other) => ({title: other.title, href: findingPath(other.id)})),
    replies: sent.toReversed().map((reply) => ({
      letter: reply.letter,
      sentOn: reply.sentOn,
      late: describeLateness(reply),
      words: reply.words,
      by: reply.recordedByName,
      withdrawnReason: reply.withdrawnReason,
      files: files.get(reply.id) ?? [],
    })),
    reply: works ? `${findingPath(id)}/source-reply` : null,
    withdraw: works && last ? `${findingPath(id)}/source-reply/withdrawal` : null,
    another: works ? `${externalFindingsPath}/new?letterOf=${id}` : null,
  }
  return [{view: 'audit/follow-up/_letter', model}]
}
