// An official's sex is stored only if someone has entered it. Otherwise it is inferred from the title where possible.

export const sexes = ['ชาย', 'หญิง'] as const
export type Sex = (typeof sexes)[number]

/**
 * Returns an official's recorded sex, or infers it from the title. Returns null for titles used by both men and women,
 * such as ม.ร.ว., ม.ล. or a rank without หญิง (female).
 */
export function resolveOfficialSex({sex, title}: {sex: Sex | null; title: string}): Sex | null {
  if (sex !== null) return sex
  if (title === 'นาย' || title === 'Mr') return 'ชาย'
  return /^(นาง|นางสาว|Mrs|Miss|Ms)$|หญิง$/.test(title) ? 'หญิง' : null
}
