// A button that acts without asking for confirmation, for use during a meeting.

import type {Translate} from '#core'
import {newId} from '#lib'
import {formModel} from '#web'

type Press = {action: string; label: string; hidden?: Record<string, string>; main?: boolean}

export const press = ({action, label, hidden = {}, main}: Press, t: Translate) => ({
  action,
  label,
  main: main ?? false,
  hidden: Object.entries(hidden).map(([name, value]) => ({name, value})),
  form: formModel({fields: [], submission: newId()}, {}, [], t),
})
