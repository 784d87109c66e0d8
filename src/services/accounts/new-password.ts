// The rules for new passwords: long rather than complicated, and not what anybody would try first.
import {z} from 'zod'
import type {Problem} from '#lib'

export const shortest = 12
const longest = 200

/** Words that anybody would try first; they do not count towards a password, wherever they are in it. */
const obvious =
  /password|passw0rd|qwerty|asdfgh|letmein|1q2w3e|iloveyou|admin|0?123456789?0?|987654321|abcdefgh|รหัสผ่าน|มุกดาหาร/g

/** What must remain without the obvious words: this many characters, with this many different ones among them. */
const leftOver = {characters: 8, different: 5}

/** A password exactly as typed: never trimmed or cleaned. */
export const typedPassword = z.string('form.required').min(1, 'form.required').max(longest, 'form.tooLong')

export const newPassword = typedPassword.refine((text) => [...text].length >= shortest, {
  error: 'identity.password.tooShort',
  params: {min: shortest},
})

/** What is wrong with a new password of this account, at its field. */
export function passwordProblems(
  {password, passwordAgain}: {password: string; passwordAgain: string},
  accountName: string,
): Problem[] {
  const problems: Problem[] = []
  if (guessable(password, accountName))
    problems.push({field: 'password', message: {key: 'identity.password.guessable'}})
  if (password !== passwordAgain) problems.push({field: 'passwordAgain', message: {key: 'identity.password.different'}})
  return problems
}

function guessable(password: string, accountName: string): boolean {
  const lower = password.toLowerCase()
  const name = accountName.toLowerCase()
  const rest = [...(name ? lower.replaceAll(name, '') : lower).replace(obvious, '')]
  return rest.length < leftOver.characters || new Set(rest).size < leftOver.different
}
