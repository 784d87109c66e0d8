// An official's sex is stored only where somebody has stated it. Otherwise it follows the title, if that says it.

export const sexes = ['ชาย', 'หญิง'] as const
export type Sex = (typeof sexes)[number]

/** Null means not recorded: a rank without หญิง, ม.ร.ว. and ม.ล. are borne by men and women alike. */
export function sexOf({sex, title}: {sex: Sex | null; title: string}): Sex | null {
  if (sex !== null) return sex
  if (title === 'นาย' || title === 'Mr') return 'ชาย'
  return /^(นาง|นางสาว|Mrs|Miss|Ms)$|หญิง$/.test(title) ? 'หญิง' : null
}
