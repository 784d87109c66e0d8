// The rules for new passwords: a minimum length instead of complexity requirements, and nothing that is easily guessed.
import {z} from 'zod'
import type {Problem} from '#lib'

export const minPasswordLength = 12
const maxPasswordLength = 200

/** Commonly guessed words and sequences. They are removed from a password before its strength is judged. */
const commonWords =
  /password|passw0rd|qwerty|asdfgh|letmein|1q2w3e|iloveyou|admin|0?123456789?0?|987654321|abcdefgh|รหัสผ่าน|มุกดาหาร/g

/**
 * The minimum length and number of distinct characters that must remain after commonly guessed words are removed from a
 * password.
 */
const minRemainder = {characters: 8, different: 5}

/** A password exactly as typed: never trimmed or cleaned. */
export const rawPasswordSchema = z
  .string('form.required')
  .min(1, 'form.required')
  .max(maxPasswordLength, 'form.tooLong')

export const newPasswordSchema = rawPasswordSchema.refine((text) => [...text].length >= minPasswordLength, {
  error: 'identity.password.tooShort',
  params: {min: minPasswordLength},
})

/** Validates that a new password is not easily guessed and matches its repetition. Returns the errors by field. */
export function validateNewPassword(
  {password, passwordAgain}: {password: string; passwordAgain: string},
  accountName: string,
): Problem[] {
  const problems: Problem[] = []
  if (isGuessable(password, accountName))
    problems.push({field: 'password', message: {key: 'identity.password.guessable'}})
  if (password !== passwordAgain) problems.push({field: 'passwordAgain', message: {key: 'identity.password.different'}})
  return problems
}

function isGuessable(password: string, accountName: string): boolean {
  const lower = password.toLowerCase()
  const name = accountName.toLowerCase()
  const rest = [...(name ? lower.replaceAll(name, '') : lower).replace(commonWords, '')]
  return rest.length < minRemainder.characters || new Set(rest).size < minRemainder.different
}
