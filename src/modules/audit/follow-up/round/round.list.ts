import {can, canSome} from '#core'
import {defineList, translatedCodes} from '#services/lists'
import {findingsBoardCrumb} from '../finding/finding-forms.ts'
import {listFollowUpRounds} from './round.store.ts'
import {followUpRoundPath, followUpRoundsPath, formatQuarter} from './round.ts'

export const followUpRoundList = defineList<Awaited<ReturnType<typeof listFollowUpRounds>>[number]>({
  path: followUpRoundsPath,
  title: 'followUpRound.many',
  allows: (ability) => canSome(ability, 'read', 'FollowUpRound'),
  isGrouped: false,
  exports: false,
  open: ({deps, ability, t}) => ({
    columns: [
      {
        name: 'name',
        label: t('followUpRound.one'),
        kind: 'number',
        value: ({fiscalYear, quarter}) => fiscalYear * 10 + quarter,
        text: (round) => formatQuarter(round, t),
        sortOnly: true,
      },
      {name: 'dueOn', label: t('followUpRound.field.dueOn'), kind: 'day', value: (round) => round.dueOn},
      {
        name: 'sent',
        label: t('followUpRound.column.sent'),
        kind: 'number',
        value: ({letters}) => letters.filter(({sentOn, remindsId}) => sentOn && !remindsId).length,
        sortOnly: true,
      },
      {
        name: 'state',
        label: t('followUp.column.state'),
        value: ({hasEnded}) => (hasEnded ? 'ended' : 'open'),
        ...translatedCodes(['open', 'ended'], 'followUpRound.state', t),
      },
    ],
    readAll: async () =>
      (await listFollowUpRounds(deps.db)).filter((round) => can(ability, 'read', 'FollowUpRound', round)),
    href: ({id}) => followUpRoundPath(id),
    page: () => ({
      above: [findingsBoardCrumb(t)],
      lead: t('followUpRound.lead'),
      add: canSome(ability, 'edit', 'FollowUpRound') && {
        label: t('followUpRound.form.start.title'),
        href: followUpRoundPath('new'),
      },
      empty: {why: t('followUpRound.none')},
    }),
  }),
})
