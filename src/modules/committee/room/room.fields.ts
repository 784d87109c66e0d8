// The fields of the forms that are opened from the room.
import {field, type Input} from '#web'
import {recusalMethods} from '../agenda/recusal.ts'
import {grounds} from '../meeting/procedure.ts'

export const recusalFields = {
  memberId: field.reference({label: 'room.recuse.member'}),
  way: field.radios(recusalMethods, 'room.way', {label: 'room.recuse.way'}),
  ground: field.select(grounds, 'meeting.ground', {label: 'room.recuse.ground'}),
  note: field.textarea(2000, {label: 'room.recuse.note', optional: true}),
  keepVotesFor: field.integer(0, 200, {
    label: 'room.recuse.keepVotesFor',
    help: 'room.recuse.keepVotesForHelp',
    optional: true,
  }),
}
export type RecusalInput = Input<typeof recusalFields>
