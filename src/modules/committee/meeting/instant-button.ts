// A button that acts without asking for confirmation, for use during a meeting.

import type {Translate} from '#core'
import {newId} from '#lib'
import {formModel} from '#web'

type InstantButtonOptions = {action: string; label: string; hidden?: Record<string, string>; main?: boolean}

export const buildOneClickButton = ({action, label, hidden = {}, main}: InstantButtonOptions, t: Translate) => ({
  action,
  label,
  main: main ?? false,
  hidden: Object.entries(hidden).map(([name, value]) => ({name, value})),
  form: formModel({fields: [], submission: newId()}, {}, [], t),
})
