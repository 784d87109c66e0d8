// The Civil Service Commission's letters, with those that await an answer first.

import {canSome, type Translate} from '#core'
import {defineList, type ListColumn, notApplicable, translatedCodes} from '#services/lists'
import {createStartDateFinder} from '#services/settings'
import type {Day} from '#thai'
import {personnelRecordsStartDateSource} from '../records-begin.store.ts'
import {createUnitExportEventBuilder, resolveExportUnitId, unitDirectory} from '../unit/unit-directory.ts'
import {commissionLetterPath, commissionLetters, commissionLettersPath, liaisonSectionHeader} from './liaison.ts'
import type {CommissionLetter} from './tables.ts'

const tones = {late: 'attention', waits: 'info', answeredLate: 'good', answered: 'good', noted: 'neutral'}

function getState({dueOn, answeredOn}: CommissionLetter, today: Day): keyof typeof tones {
  if (answeredOn) return dueOn && answeredOn > dueOn ? 'answeredLate' : 'answered'
  if (!dueOn) return 'noted'
  return dueOn < today ? 'late' : 'waits'
}

export function commissionLetterBadge(row: CommissionLetter, today: Day, t: Translate) {
  const state = getState(row, today)
  return {tone: tones[state], label: t(`commissionLetter.stands.${state}`)}
}

export const commissionLetterList = defineList<CommissionLetter>({
  path: commissionLettersPath,
  title: 'commissionLetter.many',
  allows: (ability) => canSome(ability, 'read', 'CommissionLetter'),
  isGrouped: true,
  exports: true,
  area: 'people',
  recordsBegin: createStartDateFinder(personnelRecordsStartDateSource),
  async open({deps: {db}, ability, today, t}) {
    const column = (
      name: 'title' | 'number' | 'datedOn' | 'dueOn' | 'answerer' | 'answeredOn',
    ): ListColumn<CommissionLetter> => ({
      name,
      label: t(`commissionLetter.field.${name}`),
      value: (row) => row[name] ?? notApplicable,
    })
    return {
      title: t('liaison.title'),
      columns: [
        {...column('title'), sortOnly: true, width: 'widest'},
        {...column('number'), sortOnly: true, under: 'title'},
        {...column('datedOn'), kind: 'day'},
        {...column('dueOn'), kind: 'day'},
        column('answerer'),
        {...column('answeredOn'), kind: 'day'},
        {
          name: 'state',
          label: t('comparison.field.state'),
          value: (row) => getState(row, today),
          ...translatedCodes(Object.keys(tones), 'commissionLetter.stands', t),
          tone: (row) => tones[getState(row, today)],
        },
      ],
      async readAll() {
        const rows = await commissionLetters.all(db, ability).orderBy('datedOn', 'desc').orderBy('id', 'desc').execute()
        const waits = ({dueOn, answeredOn}: CommissionLetter) => (answeredOn === null && dueOn) || '9'
        return rows.sort((one, other) => waits(one).localeCompare(waits(other)))
      },
      href: ({id}) => commissionLetterPath(id),
      search: {},
      page: () => ({
        lead: t('commissionLetter.listLead'),
        tabs: liaisonSectionHeader(ability, commissionLettersPath, t).tabs,
        add: canSome(ability, 'edit', 'CommissionLetter') && {
          label: t('commissionLetter.step.new'),
          href: `${commissionLettersPath}/new`,
        },
        empty: {why: t('commissionLetter.none')},
      }),
      exportEventOf: createUnitExportEventBuilder(
        'personnel.commission-letters.exported',
        resolveExportUnitId(await unitDirectory(db), ''),
      ),
    }
  },
})
