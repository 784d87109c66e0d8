import {type Ability, canSome} from '#core'
import type {SetupChecklist} from '#services/tasks'
import {committeesPath} from './committee/committee.ts'
import {meetingsPath} from './meeting/meeting.ts'

const steps: SetupChecklist['steps'] = [
  {
    messages: 'committeeStart.committee',
    href: `${committeesPath}/new`,
    doneBy: (db) => db.selectFrom('committee').select('id'),
  },
  {
    messages: 'committeeStart.members',
    href: committeesPath,
    doneBy: (db) => db.selectFrom('committeeMember').select('id'),
  },
  {messages: 'committeeStart.meeting', href: meetingsPath, doneBy: (db) => db.selectFrom('meeting').select('id')},
]

export const firstSteps = async (ability: Ability): Promise<SetupChecklist | null> =>
  canSome(ability, 'edit', 'Committee') ? {title: 'committeeStart.title', steps} : null
