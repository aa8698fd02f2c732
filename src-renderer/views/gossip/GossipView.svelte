<div data-testid="gossip"></div>
