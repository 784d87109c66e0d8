// Builds the rows that show each auditor's impairments, with only the details that the user may see.
import {type Action, can} from '#core'
import {formatDay} from '#thai'
import type {PageViewerContext} from '#web'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import {auditorRelativesPath} from './auditor-kin.ts'
import {type Impairment, impairmentKey, withheldImpairmentDetailsMessage} from './impairment.ts'

/**
 * The context for showing impairments. `open` is true while the engagement can still be changed, and `ownId` is the
 * user's official id.
 */
export type ImpairmentRowContext = {engagement: EngagementRow; address: string; open: boolean; ownId: string | null}

export const impairmentRows = (all: readonly Impairment[], place: ImpairmentRowContext, reader: PageViewerContext) =>
  all.map((impairment) => buildImpairmentRow(impairment, place, reader))

function buildImpairmentRow(
  impairment: Impairment,
  {engagement, address: path, open, ownId}: ImpairmentRowContext,
  reader: PageViewerContext,
) {
  const {ability, lang, t} = reader
  const {officialId, kind, message, disclosed, bars, row} = impairment
  const whose = {officialId, unitId: engagement.unitId}
  const may = (action: Action<'Impairment' | 'AuditorKin'>, subject: 'Impairment' | 'AuditorKin' = 'Impairment') =>
    can(ability, action, subject, whose)
  // Only the auditor concerned, the chief audit executive and the governor may see the text of a declaration.
  const reason = kind !== 'declared' || may('read') ? message : withheldImpairmentDetailsMessage
  const shown = kind === 'kin' && !may('read', 'AuditorKin') ? 'declared' : kind
  const isOwn = open && officialId === ownId
  const mayDisclose = isOwn && kind !== 'look-back' && !disclosed && may('disclose')
  const mayPrint = disclosed ? may('read') : mayDisclose && Boolean(row?.safeguard)
  return {
    kind: t(`team.kind.${reason === withheldImpairmentDetailsMessage && shown === 'declared' ? 'personal' : shown}`),
    text: t(reason.key, reason.values),
    state: bars
      ? {label: t('team.bars'), tone: 'attention'}
      : disclosed
        ? {label: t('team.disclosed'), tone: 'good'}
        : {label: t('team.warns'), tone: 'info'},
    safeguard:
      row?.disclosedOn && may('read')
        ? t('team.disclosedOn', {
            day: formatDay(row.disclosedOn, lang, 'long'),
            letter: row.disclosureLetter ?? '',
            safeguard: row.safeguard ?? '',
          })
        : null,
    kin: kind === 'kin' && may('read', 'AuditorKin') ? auditorRelativesPath(officialId) : null,
    end:
      isOwn && kind === 'declared' && row && row.endedOn === null && may('declare')
        ? `${path}/impairments/${row.id}/end`
        : null,
    draft: mayDisclose ? `${path}/impairments/${impairmentKey(impairment)}/draft` : null,
    disclose: mayDisclose ? `${path}/impairments/${impairmentKey(impairment)}/disclosure` : null,
    mistake: isOwn && row && may('declare') ? `${path}/impairments/${row.id}/mistake` : null,
    print: mayPrint && row ? `${path}/impairments/${row.id}/print` : null,
  }
}

/** Builds the warning row for a possible conflict of interest that another module has recorded. */
export const possibleConflictRow = (t: PageViewerContext['t']) => ({
  kind: t('team.kind.personal'),
  text: t('interest.tied.declare'),
  state: {label: t('team.warns'), tone: 'info'},
  ...{safeguard: null, kin: null, end: null, draft: null, disclose: null, mistake: null, print: null},
})
