import {z} from 'zod'
import {isMailAddress, longestAddress, pastedAddress} from '#lib'
import {field} from '#web'
import {requiredText} from '#web/fields'

export const addressField = field.custom(
  {kind: 'email', label: 'mail.address', max: longestAddress},
  requiredText(longestAddress)
    .transform(pastedAddress)
    .pipe(z.string().refine(isMailAddress, 'mail.problem.address').toLowerCase()),
)
