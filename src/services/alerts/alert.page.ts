import {type Deps, formatTrailActor, recordKinds, translator} from '#core'
import {readJson} from '#lib'
import {loadDisclosedNames, type RowWithAccessLevel} from '#services/history'
import {formatDay, type Lang} from '#thai'
import {type AlertTable, formatAlert} from './alert.ts'

/**
 * Builds the table rows of alerts. For an alert about a confidential record that the user may not read, only the dates
 * are shown.
 */
export async function alertRows(deps: Deps, alerts: readonly RowWithAccessLevel<AlertTable>[], lang: Lang) {
  const t = translator(lang)
  const names = await loadDisclosedNames(deps, alerts, lang)
  return alerts.map(({id, access, subject, subjectId, acknowledgedOn: day, ...alert}) => {
    const isSecret = access === 'secret'
    const shown = (name: string) => (isSecret ? t('paperRecord.withheld') : name)
    return {
      id,
      name: isSecret ? t('alert.secret') : formatAlert(readJson(alert.message), t),
      href: (access === 'open' && recordKinds(deps).get(subject)?.href?.(subjectId)) || null,
      under: isSecret ? t('paperRecord.askGovernor') : (names.get(subjectId) ?? null),
      cells: [
        formatDay(alert.raisedOn, lang, 'short'),
        shown(formatTrailActor(alert.causedByName, alert.causedBy, t)),
        day ? t('alert.acknowledgedBy', {name: shown(alert.acknowledgedByName ?? ''), day}) : t('alert.open'),
      ],
    }
  })
}

export const alertColumnHeadings = ['alert.one', 'alert.column.raisedOn', 'alert.column.causedBy', 'alert.column.state']
