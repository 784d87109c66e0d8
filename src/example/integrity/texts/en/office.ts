export const office = {
  whenWhere: (day: string, timeAndPlace: string) => `On ${day}, ${timeAndPlace}`,
  openingReason: 'To accept complaints through the website',
}
