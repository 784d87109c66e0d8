import {z} from 'zod'
import {isMailAddress, maxMailAddressLength, parsePastedAddress} from '#lib'
import {field} from '#web'
import {requiredText} from '#web/fields'

export const mailAddressField = field.custom(
  {kind: 'email', label: 'mail.address', max: maxMailAddressLength},
  requiredText(maxMailAddressLength)
    .transform(parsePastedAddress)
    .pipe(z.string().refine(isMailAddress, 'mail.problem.address').toLowerCase()),
)
