// Previews the effects of correcting a docket, such as its new status and deadlines. Correction forms show them before
// the user saves.
import type {Deps, Reader, Translate} from '#core'
import {loadOfficialPositionsOnDate} from '#modules/personnel'
import {holidayCalendar} from '#services/settings'
import type {LabelledDerivedValue} from '#web'
import {calculateDeadlineTiming} from '../clock/clock.ts'
import {listDocketDeadlines} from '../clock/clocks.ts'
import {collectOfficialIds} from '../docket/concern.ts'
import {docketById, loadDossier} from '../docket/docket.store.ts'
import type {Dossier} from '../docket/dossier.ts'
import {deriveProceedingsState} from '../docket/state.ts'
import {loadDisciplineLaw} from '../law.ts'

/**
 * Creates the function that previews the effects of correcting a docket (a form's `follows` option). The function lists
 * the docket's statuses, step dates and deadlines, and each accused's employment status.
 */
export const createDocketCorrectionPreview =
  (deps: Deps) =>
  async (db: Reader, {docket, accused}: Dossier, t: Translate): Promise<LabelledDerivedValue[]> => {
    const today = deps.clock.today()
    const dossier = await loadDossier(db, await docketById(db, docket.id))
    const calendar = await holidayCalendar(db)
    const item = (label: string, value: string, accusedId: string | null = null) => {
      const who = accused.length > 1 && accused.find(({id}) => id === accusedId)
      return {label: who ? `${label} (${who.name})` : label, value}
    }
    const clocks = listDocketDeadlines(dossier, await loadDisciplineLaw({deps, db}), today).map((clock) => {
      const {lastDay: day, state} = calculateDeadlineTiming(clock, calendar, today)
      const value = t(state === 'late' || state === 'overdue' ? 'docket.follows.missed' : 'docket.day', {day})
      return item(t('docket.follows.lastDay', {name: t(`deadline.${clock.name}.name`)}), value, clock.accusedId)
    })
    const items = [
      ...(dossier.accused.length > 0 ? dossier.accused : [null]).map((who) =>
        item(t('docket.field.state'), t(`docket.state.${deriveProceedingsState({...dossier, who})}`), who?.id),
      ),
      ...dossier.steps
        .filter(({kind}) => kind !== 'note')
        .map(({kind, onDay: day, accusedId}) => item(t(`docket.step.${kind}`), t('docket.day', {day}), accusedId)),
      ...clocks,
      ...(await loadOfficialPositionsOnDate(db, collectOfficialIds(accused), today)).map(({name, status}) =>
        item(t('docket.follows.file', {name}), status),
      ),
    ]
    return [...Map.groupBy(items, ({label}) => label)].map(([label, same]) => ({
      label,
      value: same.map(({value}) => value).join(', '),
    }))
  }
