export const decorations = {
  whyDropped: 'The parent department has already made the nomination',
  gazette: 'Example, volume 000, part 0 B',
}
